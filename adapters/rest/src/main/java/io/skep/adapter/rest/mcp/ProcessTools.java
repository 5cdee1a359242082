package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The tools of `/mcp/processes`: message start events that their models describe as tools, and a
/// few by which to follow the instances.
final class ProcessTools {
  static final String INSTRUCTIONS =
      "Most tools here start a business process and immediately return the key of its instance. Track the instance with getProcessInstance, searchVariables and searchIncidents.";

  private static final String PROPERTY = "io.camunda.tool:";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,100}");
  private static final int MOST_TOOLS = 200;
  private static final int MOST_SECTION_CHARS = 2_000;

  private static final Set<String> FOLLOWING =
      Set.of(
          "getProcessInstance",
          "searchVariables",
          "searchIncidents",
          "getProcessInstanceWaitStates");

  private ProcessTools() {}

  /// Those of the default versions that the caller may read.
  static List<Tool> of(Api api) {
    var tools = new ArrayList<>(ClusterTools.all());
    tools.removeIf(tool -> !FOLLOWING.contains(tool.name()));
    List<JsonNode> events = startEvents(api);
    var names = new ArrayList<>(FOLLOWING);
    events.forEach(event -> names.add(event.path("toolName").asText()));
    for (JsonNode event : events) {
      String name = event.path("toolName").asText();
      // None of several keeps the plain name: a deployment must not take over another's calls.
      if (Collections.frequency(names, name) > 1)
        name += "_" + event.path("subscriptionKey").asText();
      tools.add(
          new Tool(
              name,
              Tool.Effect.ADDS,
              description(event.path("toolProperties")),
              new InputSchema().open(),
              (arguments, own) -> start(event, arguments, own)));
    }
    return tools;
  }

  private static List<JsonNode> startEvents(Api api) {
    var events = new ArrayList<JsonNode>();
    String path = Entity.MESSAGE_START.path();
    if (!api.isAdmitted("POST", path + "/search")) return events;
    ObjectNode filter = Trees.object();
    filter.putObject("toolName").put("$exists", true);
    for (JsonNode event : api.search(path, filter, MOST_TOOLS).path("items"))
      if (NAME.matcher(event.path("toolName").asText()).matches()) events.add(event);
    return events;
  }

  private static String description(JsonNode properties) {
    var sections = new ArrayList<String>();
    for (String name : List.of("purpose", "inputs", "when_to_use", "when_not_to_use", "results")) {
      String text = properties.path(PROPERTY + name).asText().strip();
      if (!text.isEmpty())
        sections.add(
            name.replace('_', ' ') + ": " + AnswerLimit.beginning(text, MOST_SECTION_CHARS));
    }
    return String.join("\n\n", sections);
  }

  private static JsonNode start(JsonNode event, Arguments arguments, Api api) {
    ObjectNode message = Trees.object();
    message.set("name", event.get("messageName"));
    message.set("tenantId", event.get("tenantId"));
    message.set("variables", arguments.without());
    return Trees.read(api.send("POST", "messages/correlation", message));
  }
}
