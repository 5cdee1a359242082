package io.skep.adapter.rest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ResourceFields;
import io.skep.domain.view.field.Hit;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Routes that serve the files of definitions: models and forms.
public final class DefinitionRoutes implements RouteTable.Source {
  private final Queries queries;
  private final DefinitionFiles files;
  private final ProcessReader reader;

  @Inject
  public DefinitionRoutes(Queries queries, DefinitionFiles files, ProcessReader reader) {
    this.reader = reader;
    this.queries = queries;
    this.files = files;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_PROCESS)
        .get("/v2/process-definitions/{key}/xml", ReadCall.of(this::processXml))
        .get("/v2/process-definitions/{key}/description", ReadCall.of(this::description))
        .get("/v2/process-definitions/{key}/form", ReadCall.of(this::startForm))
        .requiring(Operation.READ_DECISION)
        .get("/v2/decision-definitions/{key}/xml", ReadCall.of(this::decisionXml))
        .requiring(Operation.READ_DECISION_REQUIREMENTS)
        .get("/v2/decision-requirements/{key}/xml", ReadCall.of(this::requirementsXml))
        .requiring(Operation.READ_RESOURCE)
        .get("/v2/deployed-files/{key}/content", ReadCall.of(this::deployedFile))
        .get("/v2/resources/{key}/content", ReadCall.of(this::resourceContent))
        .get("/v2/resources/{key}/content/binary", ReadCall.of(this::resourceBytes))
        .requiring(Operation.READ_TASK)
        .get("/v2/user-tasks/{key}/form", ReadCall.of(this::taskForm));
  }

  private CompletionStage<Response> processXml(Request request) {
    return queries
        .one(request.tenants(), Entity.PROCESS_DEFINITION, request.key("key"))
        .thenApply(found -> xml(ProcessDefinitionFields.XML.of(found)));
  }

  private CompletionStage<Response> description(Request request) {
    return queries
        .one(request.tenants(), Entity.PROCESS_DEFINITION, request.key("key"))
        .thenApply(found -> reader.describe(requireNonNull(ProcessDefinitionFields.XML.of(found))))
        .thenApply(model -> Response.json(DescriptionJson.of(model.requireComplete())));
  }

  private CompletionStage<Response> decisionXml(Request request) {
    return files
        .requirementsOf(request.tenants(), request.key("key"))
        .thenApply(found -> xml(DecisionRequirementsFields.XML.of(found)));
  }

  private CompletionStage<Response> requirementsXml(Request request) {
    return queries
        .one(request.tenants(), Entity.DECISION_REQUIREMENTS, request.key("key"))
        .thenApply(found -> xml(DecisionRequirementsFields.XML.of(found)));
  }

  private static Response xml(@Nullable String text) {
    // Clients take no other type of XML.
    return file("text/xml", text);
  }

  /// The headers keep browsers from running scripts that the file contains.
  private static Response file(String contentType, @Nullable String text) {
    return new Response(200, contentType, requireNonNull(text).getBytes(UTF_8))
        .with("content-security-policy", "default-src 'none'; sandbox")
        .with("x-content-type-options", "nosniff");
  }

  private CompletionStage<Response> deployedFile(Request request) {
    return queries
        .one(request.tenants(), Entity.DEPLOYED_FILE, request.key("key"))
        .thenApply(found -> download(DeployedFileFields.content(found)));
  }

  private CompletionStage<Response> resourceBytes(Request request) {
    return queries
        .one(request.tenants(), Entity.RESOURCE, request.key("key"))
        .thenApply(found -> download(ResourceFields.content(found)));
  }

  private static Response download(byte[] content) {
    return new Response(200, "application/octet-stream", content)
        .with("content-disposition", "attachment")
        .with("x-content-type-options", "nosniff");
  }

  /// Clients take a text of this type as it is.
  private CompletionStage<Response> resourceContent(Request request) {
    return queries
        .one(request.tenants(), Entity.RESOURCE, request.key("key"))
        .thenApply(found -> file("text/plain;charset=UTF-8", ResourceFields.CONTENT.of(found)));
  }

  private CompletionStage<Response> startForm(Request request) {
    return files.startForm(request.tenants(), request.key("key")).thenApply(DefinitionRoutes::form);
  }

  private CompletionStage<Response> taskForm(Request request) {
    return files
        .userTaskForm(request.tenants(), request.key("key"))
        .thenApply(DefinitionRoutes::form);
  }

  private static Response form(Optional<Hit> form) {
    return form.map(found -> Response.json(PageWriter.item(Entity.FORM, found)))
        .orElseGet(Response::done);
  }
}
