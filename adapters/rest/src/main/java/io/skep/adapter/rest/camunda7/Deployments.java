package io.skep.adapter.rest.camunda7;

import static io.skep.domain.view.DeployedFileFields.DEPLOYMENT_TIME;
import static io.skep.domain.view.DeployedFileFields.RESOURCE_KEY;
import static io.skep.domain.view.DeployedFileFields.RESOURCE_NAME;
import static io.skep.domain.view.DeployedFileFields.STATE;
import static io.skep.domain.view.DeployedFileFields.TENANT_ID;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Part;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Tenants;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Converts and deploys files, and lists deployments. Skep keeps no deployments, so each version of
/// a deployed file is listed as one.
record Deployments(V2Calls v2, Queries queries) {
  /// Skep never gives an unchanged file a new version, so the last two make no difference.
  private static final Set<String> FIELDS =
      Set.of(
          "deployment-name",
          "deployment-source",
          "tenant-id",
          "enable-duplicate-filtering",
          "deploy-changed-only");

  /// The Modeler recognizes a faulty model by this text, and then shows the rest of the message.
  private static final String PARSE_ERROR = "ENGINE-09005 Could not parse BPMN process. Errors:";

  /// The converter writes this in place of an expression or script that it cannot translate.
  private static final String UNTRANSLATED = "assert(null, false, ";

  void addTo(Endpoints endpoints) {
    var listing = new Listing(queries, Entity.DEPLOYED_FILE, TENANT_ID);
    endpoints.addCommand(Operation.DEPLOY, "POST /deployment/create", this::create);
    endpoints.add(
        Operation.SEARCH_RESOURCES,
        "GET /deployment",
        request -> listing.list(request, query(request), Deployments::json));
    endpoints.add(
        Operation.SEARCH_RESOURCES,
        "GET /deployment/count",
        request -> Listing.count(listing.total(request, query(request))));
  }

  private static Filters query(Request request) {
    Filters query = Filters.of(request);
    query.add(STATE.equalTo(ProcessDefinitionState.ACTIVE));
    query.key("id", RESOURCE_KEY);
    query.date("after", DEPLOYMENT_TIME, Operator.GREATER);
    query.date("before", DEPLOYMENT_TIME, Operator.LESS);
    query.tenants(TENANT_ID);
    return query.sortedBy(
        Map.of(
            "id", RESOURCE_KEY,
            "name", RESOURCE_NAME,
            "deploymentTime", DEPLOYMENT_TIME,
            "tenantId", TENANT_ID));
  }

  private static byte[] json(Hit file) {
    return new JsonWriter()
        .open()
        .texts("links", List.of())
        .key("id", file.id())
        .text("name", RESOURCE_NAME.of(file))
        .nothing("source")
        .text("deploymentTime", EngineDates.format(DEPLOYMENT_TIME.of(file)))
        .text("tenantId", Dtos.shownTenant(TENANT_ID.of(file)))
        .close()
        .bytes();
  }

  private Response create(Request request) {
    var fields = new HashMap<String, String>();
    var files = new ArrayList<Part>();
    for (Part part : request.parts()) {
      if (part.isFile()) files.add(part);
      else if (FIELDS.contains(part.name())) fields.put(part.name(), part.text());
      else if (!part.text().isEmpty())
        throw Problem.invalid(
            "Expected only files and the fields that Skep supports, but '%s' is set. Remove it, or give the part a file name"
                .formatted(part.name()));
    }
    if (files.isEmpty()) throw Problem.invalid("Expected files to deploy, but the form has none");
    String named = fields.getOrDefault("tenant-id", "");
    String tenantId = named.isEmpty() ? Tenants.DEFAULT : Dtos.checked(request, named);

    var parts = new ArrayList<>(List.of(new Part("tenantId", null, tenantId.getBytes(UTF_8))));
    var errors = new ArrayList<String>();
    var findings = new ArrayList<String>();
    for (JsonNode file : convert(request, files)) {
      // The Modeler shows no findings, and a worker would only see that no task comes.
      boolean cannotRun = false;
      for (JsonNode result : file.path("results")) {
        byte[] content = Base64.getDecoder().decode(result.path("content").asText());
        parts.add(new Part("resources", result.path("name").asText(), content));
        cannotRun |=
            file.path("changed").asBoolean() && new String(content, UTF_8).contains(UNTRANSLATED);
      }
      if (cannotRun)
        errors.add(
            "%s has an expression or script that Skep cannot run. Replace it, run the model with the Spring Boot starter, or edit and deploy the result of skep convert"
                .formatted(file.path("source").asText()));
      for (JsonNode finding : file.path("findings")) {
        String severity = finding.path("severity").asText();
        if (severity.equals("ERROR") || (cannotRun && severity.equals("HANDWORK")))
          errors.add(describe(file, finding));
        else if (!severity.equals("NOTE")) findings.add(describe(file, finding));
      }
    }
    if (!errors.isEmpty())
      throw new EngineError(
          400, "ParseException", PARSE_ERROR + "\n* " + String.join("\n* ", errors));
    JsonNode deployed = v2.read(request, "POST /v2/deployments", parts);
    for (JsonNode warning : deployed.path("warnings"))
      findings.add(warning.path("message").asText());
    return response(deployed, fields, tenantId, findings);
  }

  private JsonNode convert(Request request, List<Part> files) {
    var conversion = new JsonWriter().open().openArray("files");
    for (Part file : files)
      conversion
          .open()
          .text("name", file.fileName())
          .text("content", Base64.getEncoder().encodeToString(file.content()))
          .close();
    return v2.read(request, "POST /v2/conversions", conversion.closeArray()).path("files");
  }

  private static String describe(JsonNode file, JsonNode finding) {
    String element = finding.path("elementId").asText();
    return "%s, line %d%s: %s %s"
        .formatted(
            file.path("source").asText(),
            finding.path("line").asInt(),
            element.isEmpty() ? "" : ", " + element,
            finding.path("message").asText(),
            finding.path("advice").asText());
  }

  private static Response response(
      JsonNode deployed, Map<String, String> fields, String tenantId, List<String> findings) {
    var out =
        new JsonWriter()
            .open()
            .texts("links", List.of())
            .text("id", firstKey(deployed))
            .text("name", fields.get("deployment-name"))
            .text("source", fields.get("deployment-source"))
            .nothing("deploymentTime")
            .text("tenantId", Dtos.shownTenant(tenantId))
            .nothing("deployedCaseDefinitions");
    writeAll(out, "deployedProcessDefinitions", deployed, "processDefinition", tenantId);
    writeAll(out, "deployedDecisionDefinitions", deployed, "decisionDefinition", tenantId);
    writeAll(
        out, "deployedDecisionRequirementsDefinitions", deployed, "decisionRequirements", tenantId);
    if (!findings.isEmpty()) out.texts("findings", findings);
    return Response.json(out.close());
  }

  /// The key of the first file, under which the list of deployments has it.
  private static String firstKey(JsonNode deployed) {
    for (JsonNode entry : deployed.path("deployments"))
      for (String kind : List.of("processDefinition", "decisionRequirements", "form", "resource"))
        if (entry.hasNonNull(kind)) return entry.path(kind).path(kind + "Key").asText();
    return deployed.path("deploymentKey").asText();
  }

  /// Writes the definitions of one kind by their IDs, or null if there are none.
  private static void writeAll(
      JsonWriter out, String name, JsonNode deployed, String kind, String tenantId) {
    List<JsonNode> definitions =
        deployed
            .path("deployments")
            .valueStream()
            .filter(entry -> entry.hasNonNull(kind))
            .map(entry -> entry.path(kind))
            .toList();
    if (definitions.isEmpty()) {
      out.nothing(name);
      return;
    }
    out.open(name);
    for (JsonNode each : definitions) {
      String id = each.path(kind + "Id").asText();
      long key = each.path(kind + "Key").asLong();
      long version = each.path(each.has("version") ? "version" : kind + "Version").asLong();
      out.json(
          Dtos.definitionId(id, version, key),
          ProcessDefinitions.open(id, version, key, tenantId)
              .text("resource", each.path("resourceName").textValue())
              .close()
              .bytes());
    }
    out.close();
  }
}
