package io.skep.adapter.rest.definition;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Part;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.DeploymentWarnings.Warning;
import io.skep.port.in.ModelWarnings;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ResourceHistory;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/// Deploys files and deletes what was deployed.
public final class DeploymentRoutes implements RouteTable.Source {
  private static final List<String> KINDS =
      List.of(
          "processDefinition", "decisionDefinition", "decisionRequirements", "form", "resource");

  private final CommandGateway commands;
  private final ResourceHistory history;
  private final DeploymentWarnings warnings;
  private final ModelWarnings modelWarnings;
  private final ResourceDeletions deletions;

  @Inject
  public DeploymentRoutes(
      CommandGateway commands,
      ResourceHistory history,
      DeploymentWarnings warnings,
      ModelWarnings modelWarnings,
      ResourceDeletions deletions) {
    this.warnings = warnings;
    this.modelWarnings = modelWarnings;
    this.deletions = deletions;
    this.commands = commands;
    this.history = history;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.DEPLOY)
        .post("/v2/deployments", (OneCommandHandler) this::handleDeployment)
        .post("/v2/releases", (OneCommandHandler) this::handleRelease)
        .requiring(Operation.DELETE_RESOURCE)
        .post(
            "/v2/resources/{resourceKey}/deletion",
            new ResourceDeletion(commands, history, deletions));
  }

  private void handleDeployment(Request request, Client client) {
    send(deploy(request, false).withNotices(), request, client);
  }

  private void handleRelease(Request request, Client client) {
    send(deploy(request, true).asRelease(), request, client);
  }

  private void send(DeployResources command, Request request, Client client) {
    var found = new ArrayList<Warning>();
    CommandCall.of(
            warnings.and(modelWarnings.seenBy(request.tenants())).around(commands, found::addAll),
            _ -> command,
            ResourcesDeployed.class,
            answer -> deployed(answer, command.isStaged(), found))
        .handle(request, client);
  }

  private static DeployResources deploy(Request request, boolean isRelease) {
    var resources = new ArrayList<Resource>();
    String tenantId = "";
    var staged = new ArrayList<String>();
    var rules = new ArrayList<String>();
    for (Part part : request.parts()) {
      // Some clients give every part a file name. As a file, this one would release the others.
      if (part.name().equals("staged")) staged.add(part.text());
      else if (RequestedRules.isRequest(part)) rules.add(part.text());
      else if (part.isFile())
        resources.add(ResourceNames.completed(new Resource(part.fileName(), part.content())));
      else if (part.name().equals("tenantId")) tenantId = part.text();
      else {
        throw Problem.unreadable(
            "Expected files and a tenantId, but part '%s' has no file name".formatted(part.name()));
      }
    }
    if (isRelease && !staged.isEmpty())
      throw Problem.invalid("A release is always staged. Remove the part 'staged'");
    DeploymentLimits.check(resources, Runtime.getRuntime().maxMemory());
    if (request.query(RequestedRules.PART) != null)
      throw Problem.invalid("Expected rules as a part of the form, but it is in the query");
    return new DeployResources(
        resources,
        Tenants.of(request, tenantId),
        isStaged(request, staged),
        RequestedRules.of(rules, resources));
  }

  /// @param values of the parts named `staged`
  private static boolean isStaged(Request request, List<String> values) {
    if (request.query("staged") != null)
      throw Problem.invalid("Expected staged as a part of the form, but it is in the query");
    if (values.isEmpty() || values.equals(List.of("false"))) return false;
    if (values.equals(List.of("true"))) return true;
    throw Problem.invalid("Expected one part 'staged' with true or false, but it has other values");
  }

  private static Response deployed(
      ResourcesDeployed answer, boolean wantsStaging, List<Warning> warnings) {
    var body =
        new JsonWriter()
            .open()
            .key("deploymentKey", answer.deploymentKey())
            .text("tenantId", answer.tenantId())
            .openArray("deployments");
    for (DeployedProcess process : answer.processes())
      entry(body, "processDefinition", () -> write(process, body));
    for (DeployedResource resource : answer.resources()) {
      for (DeployedDecision decision : resource.decisions())
        entry(body, "decisionDefinition", () -> write(decision, resource, body));
    }
    for (DeployedResource resource : answer.resources()) write(resource, body);
    body.closeArray();
    // Camunda's API has none of these fields, so clients get them only if they have content.
    if (!warnings.isEmpty()) write(warnings, body);
    List<String> unchanged = unchangedKeys(answer);
    if (!unchanged.isEmpty()) body.texts("unchangedKeys", unchanged);
    if (wantsStaging || answer.isStaged()) body.bool("isStaged", answer.isStaged());
    for (ReleaseNotice notice : answer.notices())
      if (notice.kind() != ReleaseNotice.Kind.ROLLOUT_ENDED)
        body.open("release")
            .key("deploymentKey", notice.deploymentKey())
            .text("outcome", notice.kind().name())
            .text("message", notice.message())
            .close();
    return Response.json(body.close());
  }

  private static List<String> unchangedKeys(ResourcesDeployed answer) {
    var keys = new ArrayList<Long>();
    for (DeployedProcess process : answer.processes())
      if (process.duplicate()) keys.add(process.key());
    for (DeployedResource resource : answer.resources()) {
      if (!resource.duplicate()) continue;
      keys.add(resource.key());
      for (DeployedDecision decision : resource.decisions()) keys.add(decision.key());
    }
    return keys.stream().map(String::valueOf).toList();
  }

  private static void write(List<Warning> warnings, JsonWriter body) {
    body.openArray("warnings");
    for (Warning warning : warnings) {
      body.open()
          .text("processDefinitionId", warning.bpmnProcessId())
          .text("elementId", warning.elementId())
          .text("message", warning.message());
      if (!warning.decisionId().isEmpty()) body.text("decisionDefinitionId", warning.decisionId());
      body.close();
    }
    body.closeArray();
  }

  /// An entry has a field for each kind of thing, one of which has a value.
  private static void entry(JsonWriter body, String kind, Runnable fields) {
    body.open();
    for (String each : KINDS) {
      if (each.equals(kind)) {
        body.open(kind);
        fields.run();
        body.close();
      } else {
        body.nothing(each);
      }
    }
    body.close();
  }

  private static void write(DeployedProcess process, JsonWriter body) {
    body.text("processDefinitionId", process.bpmnProcessId())
        .number("processDefinitionVersion", process.version())
        .text("resourceName", process.resource().name())
        .text("tenantId", process.tenantId())
        .key("processDefinitionKey", process.key());
  }

  private static void write(
      DeployedDecision decision, DeployedResource requirements, JsonWriter body) {
    body.text("decisionDefinitionId", decision.id())
        .number("version", decision.version())
        .text("name", decision.name())
        .text("tenantId", requirements.tenantId())
        .text("decisionRequirementsId", requirements.id())
        .key("decisionDefinitionKey", decision.key())
        .key("decisionRequirementsKey", requirements.key());
  }

  private static void write(DeployedResource resource, JsonWriter body) {
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          entry(
              body,
              "decisionRequirements",
              () ->
                  body.text("decisionRequirementsId", resource.id())
                      .text("decisionRequirementsName", resource.name())
                      .number("version", resource.version())
                      .text("resourceName", resource.resource().name())
                      .text("tenantId", resource.tenantId())
                      .key("decisionRequirementsKey", resource.key()));
      case FORM -> entry(body, "form", () -> writeFile(resource, "form", body));
      case FILE -> entry(body, "resource", () -> writeFile(resource, "resource", body));
    }
  }

  /// @param prefix of the id's and the key's names
  private static void writeFile(DeployedResource file, String prefix, JsonWriter body) {
    body.text(prefix + "Id", file.id())
        .number("version", file.version())
        .text("resourceName", file.resource().name())
        .text("tenantId", file.tenantId())
        .key(prefix + "Key", file.key());
  }
}
