package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The files behind definitions: models and forms.
final class DefinitionRoutes implements RouteTable.Source {
  private static final Entity PROCESS = Entity.PROCESS_DEFINITION;
  private static final Entity DECISION = Entity.DECISION_DEFINITION;
  private static final Entity REQUIREMENTS = Entity.DECISION_REQUIREMENTS;

  private final Lookups lookups;

  @Inject
  DefinitionRoutes(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Permission.LOOK)
        .get("/v2/process-definitions/{key}/xml", ReadCall.of(this::processXml))
        .get("/v2/decision-definitions/{key}/xml", ReadCall.of(this::decisionXml))
        .get("/v2/decision-requirements/{key}/xml", ReadCall.of(this::requirementsXml))
        .get("/v2/resources/{key}/content", ReadCall.of(this::resourceContent))
        .get("/v2/process-definitions/{key}/form", ReadCall.of(this::startForm))
        .get("/v2/user-tasks/{key}/form", ReadCall.of(this::taskForm));
  }

  private CompletionStage<Response> processXml(Request request) {
    return process(request).thenApply(found -> xml(PROCESS, found));
  }

  private CompletionStage<Hit> process(Request request) {
    return lookups.of(request).one(PROCESS, "process definition", request.key("key"));
  }

  private CompletionStage<Response> decisionXml(Request request) {
    return lookups
        .of(request)
        .one(DECISION, "decision definition", request.key("key"))
        .thenCompose(
            decision ->
                requirements(request, decision.value(DECISION.field("decisionRequirementsKey"))));
  }

  private CompletionStage<Response> requirementsXml(Request request) {
    return requirements(request, request.key("key"));
  }

  private CompletionStage<Response> requirements(Request request, Object key) {
    return lookups
        .of(request)
        .one(REQUIREMENTS, "decision requirements graph", key)
        .thenApply(found -> xml(REQUIREMENTS, found));
  }

  private static Response xml(Entity entity, Hit found) {
    // Clients take no other type of XML.
    return file("text/xml", found.value(entity.field("xml")));
  }

  /// Browsers run scripts that stand in it, unless told not to.
  private static Response file(String contentType, Object text) {
    return new Response(200, contentType, ((String) text).getBytes(UTF_8))
        .with("content-security-policy", "default-src 'none'; sandbox")
        .with("x-content-type-options", "nosniff");
  }

  /// Clients take a text of this type as it is.
  private CompletionStage<Response> resourceContent(Request request) {
    return lookups
        .of(request)
        .one(Entity.RESOURCE, "resource", request.key("key"))
        .thenApply(
            found ->
                file("text/plain;charset=UTF-8", found.value(Entity.RESOURCE.field("content"))));
  }

  /// The newest version counts, whichever there was when the process was deployed.
  private CompletionStage<Response> startForm(Request request) {
    return process(request)
        .thenCompose(
            process -> {
              Object formId = process.value(PROCESS.field("startFormId"));
              if (formId == null) return CompletableFuture.completedFuture(Response.done());
              return form(
                  request,
                  Condition.all(
                      Condition.equal(
                          Entity.FORM, "tenantId", process.value(PROCESS.field("tenantId"))),
                      Condition.equal(Entity.FORM, "formId", formId),
                      Condition.equal(Entity.FORM, "isLatestVersion", true)));
            });
  }

  private CompletionStage<Response> taskForm(Request request) {
    return lookups
        .of(request)
        .one(Entity.USER_TASK, "user task", request.key("key"))
        .thenCompose(
            task -> {
              Object formKey = task.value(Entity.USER_TASK.field("formKey"));
              return formKey == null
                  ? CompletableFuture.completedFuture(Response.done())
                  : form(request, Condition.equal(Entity.FORM, "formKey", formKey));
            });
  }

  private CompletionStage<Response> form(Request request, Condition condition) {
    return lookups
        .of(request)
        .all(Entity.FORM, condition, true)
        .thenApply(
            (List<Hit> forms) ->
                forms.isEmpty()
                    ? Response.done()
                    : Response.json(PageWriter.item(Entity.FORM, forms.getFirst())));
  }
}
