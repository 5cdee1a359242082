package io.skep.adapter.rest.mcp;

import static io.skep.adapter.rest.mcp.InputSchema.list;
import static io.skep.adapter.rest.mcp.InputSchema.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.http.Problem;
import java.util.List;

/// Tools that send commands.
final class ChangingTools {
  private ChangingTools() {}

  static List<Tool> all() {
    return List.of(
        new Tool(
            "createProcessInstance",
            Tool.Effect.ADDS,
            "Starts a process instance by processDefinitionId or processDefinitionKey, and returns its key. Not idempotent: each call starts a new instance, even a call that times out.",
            new InputSchema()
                .with("processDefinitionId", "string", "The BPMN process ID")
                .with(
                    "processDefinitionVersion",
                    "integer",
                    "The version, with processDefinitionId; the latest by default")
                .with(
                    "processDefinitionKey",
                    "string",
                    "The key of a process definition, instead of processDefinitionId")
                .with("variables", "object", "The initial variables of the instance")
                .with(
                    "awaitCompletion",
                    "boolean",
                    "Wait for the instance to complete and return its variables. Only for processes that complete within seconds")
                .with("requestTimeout", "integer", "How long to wait, in milliseconds")
                .with(
                    "fetchVariables",
                    list(value("string", ""), "The variables to return; all by default"))
                .with("businessId", "string", "A business identifier, such as an order number")
                .with("tags", list(value("string", ""), "Tags to search by"))
                .with("tenantId", "string", "Only if multi-tenancy is enabled"),
            ChangingTools::create),
        new Tool(
            "resolveIncident",
            Tool.Effect.CHANGES,
            "Resolves an incident, so that the failed step is retried. A job with no retries left gets one retry. If the cause persists, a new incident is raised.",
            new InputSchema()
                .key("incidentKey")
                .with(
                    "withCurrentInputs",
                    "boolean",
                    "Evaluate the element's input mappings again first, so that the retry uses corrected variables"),
            ChangingTools::resolve),
        new Tool(
            "assignUserTask",
            Tool.Effect.CHANGES,
            "Assigns a user task to a user. Without an assignee, unassigns the task.",
            new InputSchema()
                .key("userTaskKey")
                .with("assignee", "string", "A username")
                .with(
                    "allowOverride",
                    "boolean",
                    "Whether an already assigned task may be reassigned; true by default")
                .with(
                    "action", "string", "A custom action name, which is passed to task listeners"),
            ChangingTools::assign));
  }

  private static JsonNode create(Arguments arguments, Api api) {
    byte[] answer = api.send("POST", "process-instances", arguments.without());
    var instance = (ObjectNode) Trees.read(answer);
    if (AnswerLimit.fits(answer)) return instance;
    // To cut the answer would lose the key.
    instance.remove("variables");
    return instance.put(
        "note", "The instance has ended. Its variables are too large: use searchVariables.");
  }

  private static JsonNode resolve(Arguments arguments, Api api) {
    long key = arguments.key("incidentKey");
    String resolution = "incidents/%d/resolution".formatted(key);
    ObjectNode result = Trees.object().put("incidentKey", Long.toString(key));
    // A caller who cannot resolve the incident is to leave its job as it is.
    // With current inputs, the engine gives the job a retry, unless it rejects the request.
    if (!arguments.flag("withCurrentInputs") && api.isAdmitted("POST", resolution))
      retryJobOf(key, api, result);
    api.send("POST", resolution, arguments.without("incidentKey"));
    return result.put("state", "RESOLVED");
  }

  /// By searches, since these find nothing where a get would be refused.
  private static void retryJobOf(long incidentKey, Api api, ObjectNode result) {
    if (!api.isAdmitted("POST", "incidents/search")) return;
    ObjectNode filter =
        Trees.object().put("incidentKey", Long.toString(incidentKey)).put("state", "ACTIVE");
    JsonNode jobKey = first(api, "incidents", filter).path("jobKey");
    if (!jobKey.isTextual()) return;
    JsonNode job = first(api, "jobs", Trees.object().set("jobKey", jobKey));
    if (job.isMissingNode() || job.path("retries").asInt() > 0) return;
    ObjectNode update = Trees.object();
    update.putObject("changeset").put("retries", 1);
    api.send("PATCH", "jobs/" + jobKey.asText(), update);
    result.put("jobKey", jobKey.asText()).put("retries", 1);
  }

  /// A missing node if there is none, or no history to ask.
  private static JsonNode first(Api api, String entity, ObjectNode filter) {
    try {
      return api.search(entity, filter, 1).path("items").path(0);
    } catch (Problem problem) {
      if (problem.status() != 501) throw problem;
      return MissingNode.getInstance();
    }
  }

  private static JsonNode assign(Arguments arguments, Api api) {
    long key = arguments.key("userTaskKey");
    String assignee = arguments.text("assignee");
    if (assignee == null) api.send("DELETE", "user-tasks/%d/assignee".formatted(key));
    else
      api.send("POST", "user-tasks/%d/assignment".formatted(key), arguments.without("userTaskKey"));
    return Trees.object().put("userTaskKey", Long.toString(key)).put("assignee", assignee);
  }
}
