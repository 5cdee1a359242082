package io.skep.adapter.connector.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import io.skep.adapter.connector.job.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// What a job asks of an MCP server.
///
/// @param toolName empty to list the tools
/// @param isForAgent whether a model gets the result, and so also the error of a tool
/// @param allows whether the element's filters let a tool be listed and called
record Operation(
    String toolName, ObjectNode arguments, boolean isForAgent, Predicate<String> allows) {
  private static final String LIST = "tools/list";
  private static final String CALL = "tools/call";

  /// Reads `data.connectorMode`, or the `data.operation` of older models.
  ///
  /// @throws InputException if an input is wrong or unknown: it could be a filter
  static Operation of(Work work) {
    Input data = work.input().context("data");
    KnownInputs.check(
        data, "transport", "connection", "connectorMode", "operation", "tools", "options");
    KnownInputs.check(data.context("options"), "clientCache");
    Input mode = data.context("connectorMode");
    KnownInputs.check(
        mode, "type", "toolOperation", "operation", "toolModeFilters", "standaloneModeFilters");
    Predicate<String> allows = filter(data.context("tools"));
    for (String name : List.of("toolModeFilters", "standaloneModeFilters")) {
      KnownInputs.check(mode.context(name), "tools", "resources", "prompts");
      allows = allows.and(filter(mode.context(name).context("tools")));
    }
    if (mode.choice("type", "aiAgentTool", "aiAgentTool", "standalone").equals("standalone")) {
      Input operation = mode.context("operation");
      KnownInputs.check(operation, "type", "toolName", "toolArguments");
      return of(operation.choice("type", "", LIST, CALL), operation, true, false, allows);
    }
    Input operation =
        data.has("connectorMode") ? mode.context("toolOperation") : data.context("operation");
    boolean isForAgent = Trees.of(work.job().variables()).at("/toolCall/_meta").isObject();
    String method = operation.choice("method", "", LIST, CALL);
    return of(method, operation.context("params"), false, isForAgent, allows);
  }

  private static Operation of(
      String method,
      Input params,
      boolean isStandalone,
      boolean isForAgent,
      Predicate<String> allows) {
    if (method.equals(LIST)) return new Operation("", Trees.object(), isForAgent, allows);
    return new Operation(
        params.required(isStandalone ? "toolName" : "name"),
        params.context(isStandalone ? "toolArguments" : "arguments").fields(),
        isForAgent,
        allows);
  }

  private static Predicate<String> filter(Input filter) {
    KnownInputs.check(filter, "included", "excluded");
    List<String> included = names(filter, "included");
    List<String> excluded = names(filter, "excluded");
    return name -> (included.isEmpty() || included.contains(name)) && !excluded.contains(name);
  }

  private static List<String> names(Input filter, String name) {
    var names = new ArrayList<String>();
    if (!filter.has(name)) return names;
    if (!filter.value(name).isArray()) throw filter.wrong(name, "a list of tool names");
    for (JsonNode item : filter.value(name)) {
      if (!item.isTextual()) throw filter.wrong(name, "a list of tool names");
      names.add(item.asText());
    }
    return names;
  }
}
