package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.view.Entity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// MCP tools that explain why something is waiting. Camunda has none of them.
final class WaitingTools {
  /// The limit for each list: reasons, wait states, incidents and called instances.
  private static final int MOST_ITEMS = 20;

  private static final int MOST_JOB_TYPES = 5;
  private static final int MOST_POLLERS = 5;
  private static final int MOST_MESSAGE_CHARS = 500;

  private WaitingTools() {}

  static List<Tool> all() {
    return List.of(
        new Tool(
            "getProcessInstanceWaitStates",
            Tool.Effect.READS,
            "Returns what a process instance is waiting for: jobs and whether a worker requests them, messages, timers, signals, conditions, user tasks, open incidents and called instances. Use it first when an instance seems stuck.",
            new InputSchema().key("processInstanceKey"),
            WaitingTools::waitStates),
        new Tool(
            "getWorkers",
            Tool.Effect.READS,
            "Returns, for each job type, the number of waiting jobs (backlog), whether a worker requests them (isAskedFor), and the most similar type that a worker does request. Types without a worker come first.",
            new InputSchema().with("jobType", "string", "Only this job type"),
            (arguments, api) -> workers(api, arguments.text("jobType"))),
        Searches.of(
            "searchMessageSubscriptions",
            Entity.MESSAGE_SUBSCRIPTION,
            "Searches message subscriptions: elements that wait or have waited for a message, with the message name and correlation key."),
        Searches.of(
            "searchMessages",
            Entity.MESSAGE,
            "Searches published messages, and shows whether each is buffered, was correlated or has expired."),
        new Tool(
            "getMessageDiagnosis",
            Tool.Effect.READS,
            "Returns the instances that a message was correlated to. If it was not correlated, returns the closest subscription and what differs: name, correlation key, tenant or time.",
            new InputSchema().key("messageKey"),
            (arguments, api) ->
                api.get("messages/%d/diagnosis".formatted(arguments.key("messageKey")))),
        Searches.of(
            "searchTimers", Entity.TIMER, "Searches scheduled timers, with their due dates."));
  }

  private static JsonNode waitStates(Arguments arguments, Api api) {
    String key = Long.toString(arguments.key("processInstanceKey"));
    JsonNode instance = api.get("process-instances/" + key);
    ObjectNode report = Trees.object().put("processInstanceKey", key);
    report.set("processDefinitionId", instance.get("processDefinitionId"));
    report.set("state", instance.get("state"));
    if (instance.hasNonNull("endDate"))
      return report.put("summary", "The instance has ended, and waits for nothing.");

    ObjectNode own = Trees.object().put("processInstanceKey", key);
    JsonNode waits = api.search(Entity.WAIT_STATE.path(), own, MOST_ITEMS);
    JsonNode incidents = api.search("incidents", own.deepCopy().put("state", "ACTIVE"), MOST_ITEMS);
    ObjectNode children = Trees.object().put("parentProcessInstanceKey", key);
    children.putObject("endDate").put("$exists", false);
    JsonNode called = api.search("process-instances", children, MOST_ITEMS);
    JsonNode reasons = api.get("process-instances/" + key + "/wait-reasons");

    report.put("summary", summary(instance, total(waits), total(incidents), total(called)));
    report.set("reasons", only(reasons, "elementId", "eventId", "relation", "code", "text"));
    keepFirst(report, "reasons", MOST_ITEMS);
    report.set(
        "waitStates", only(waits, "elementId", "elementType", "elementInstanceKey", "details"));
    report.set(
        "incidents",
        shortened(
            only(incidents, "incidentKey", "elementId", "errorType", "errorMessage", "jobKey")));
    report.set(
        "calledInstances",
        only(called, "processInstanceKey", "processDefinitionId", "state", "hasIncident"));
    if (api.isAdmitted("GET", "workers"))
      report.set("workers", workersOf(waits, instance.path("tenantId"), api));
    return report;
  }

  private static long total(JsonNode page) {
    return page.path("page").path("totalItems").asLong();
  }

  private static String summary(JsonNode instance, long waits, long incidents, long called) {
    var text = new StringBuilder();
    if (instance.path("state").asText().equals("SUSPENDED"))
      text.append("The instance is suspended: it does not continue until it is resumed. ");
    text.append(
        "Wait states: %d. Open incidents: %d. Running called instances: %d."
            .formatted(waits, incidents, called));
    if (Math.max(waits, Math.max(incidents, called)) > MOST_ITEMS)
      text.append(" At most %d of each are listed.".formatted(MOST_ITEMS));
    if (incidents > 0) text.append(" An element with an incident waits until that is resolved.");
    if (called > 0) text.append(" Check the wait states of the called instances.");
    if (waits + incidents + called == 0) text.append(" See the reasons.");
    return text.toString();
  }

  /// The items of a page, with some of their fields.
  private static ArrayNode only(JsonNode page, String... fields) {
    ArrayNode items = Trees.MAPPER.createArrayNode();
    for (JsonNode item : page.path("items")) items.add(((ObjectNode) item).retain(fields));
    return items;
  }

  /// Workers put whole stack traces there.
  private static ArrayNode shortened(ArrayNode incidents) {
    for (JsonNode incident : incidents) {
      String message = incident.path("errorMessage").asText();
      ((ObjectNode) incident)
          .put("errorMessage", AnswerLimit.beginning(message, MOST_MESSAGE_CHARS));
    }
    return incidents;
  }

  private static ArrayNode workersOf(JsonNode waits, JsonNode tenantId, Api api) {
    ArrayNode all = Trees.MAPPER.createArrayNode();
    for (String type :
        waits.findValuesAsText("jobType").stream().distinct().limit(MOST_JOB_TYPES).toList()) {
      for (JsonNode row : workers(api, type).path("items"))
        if (row.path("tenantId").equals(tenantId)) all.add(row);
    }
    return all;
  }

  private static JsonNode workers(Api api, @Nullable String jobType) {
    var overview =
        (ObjectNode)
            api.get(jobType == null ? "workers" : "workers?jobType=" + Api.encoded(jobType));
    keepFirst(overview, "items", Searches.USUAL_ITEMS);
    for (JsonNode type : overview.path("items"))
      keepFirst((ObjectNode) type, "pollers", MOST_POLLERS);
    return overview;
  }

  /// Truncates a list, and adds a field with the number of omitted items.
  private static void keepFirst(ObjectNode parent, String name, int most) {
    var list = (ArrayNode) parent.path(name);
    if (list.size() > most) parent.put(name + "LeftOut", list.size() - most);
    while (list.size() > most) list.remove(list.size() - 1);
  }
}
