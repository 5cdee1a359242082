package io.skep.bootstrap.permission;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.bootstrap.permission.Client.Answer;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// The tools that both MCP servers list. A call is named like `MCP getVariable`.
public final class McpTools {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// The names in [Things] for the arguments that tools require.
  private static final Map<String, String> THINGS =
      Map.of(
          "processDefinitionKey", "process",
          "processInstanceKey", "instance",
          "incidentKey", "incident",
          "userTaskKey", "task",
          "variableKey", "variable",
          "messageKey", "message");

  private record Tool(String route, JsonNode schema) {}

  private final Client client;
  private final Map<String, Tool> tools = new LinkedHashMap<>();

  /// @param token of a caller who is offered all tools
  public McpTools(Client client, String token) {
    this.client = client;
    for (String route : List.of("POST /mcp/cluster", "POST /mcp/processes")) {
      for (JsonNode tool : ask(token, route, "tools/list", "{}").get("tools"))
        tools.putIfAbsent(
            "MCP " + tool.get("name").asText(), new Tool(route, tool.get("inputSchema")));
    }
  }

  public List<String> calls() {
    return List.copyOf(tools.keySet());
  }

  JsonNode schemaOf(String call) {
    return tools.get(call).schema();
  }

  /// Returns arguments with which a tool succeeds, for [Things#fill].
  public String argumentsOf(String call) {
    if (call.equals("MCP createProcessInstance"))
      return "{\"processDefinitionId\":\"quick\",\"awaitCompletion\":true}";
    var arguments = new StringJoiner(",", "{", "}");
    for (JsonNode required : schemaOf(call).path("required")) {
      String name = required.asText();
      String thing = call.equals("MCP resolveIncident") ? "newIncident" : THINGS.get(name);
      if (thing == null)
        throw new IllegalStateException("Expected a value for %s of %s".formatted(name, call));
      arguments.add("\"%s\":\"{%s}\"".formatted(name, thing));
    }
    return arguments.toString();
  }

  /// Calls a tool. The status is 200, or that of the problem which the tool reports.
  public Answer send(String token, String call, String arguments) {
    String parameters =
        "{\"name\":\"%s\",\"arguments\":%s}".formatted(call.substring("MCP ".length()), arguments);
    JsonNode result = ask(token, tools.get(call).route(), "tools/call", parameters);
    int status =
        result.path("isError").asBoolean()
            ? read(result.at("/content/0/text").asText()).path("status").asInt(500)
            : 200;
    return new Answer(status, result.toString());
  }

  private JsonNode ask(String token, String route, String method, String parameters) {
    String message =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":%s}"
            .formatted(method, parameters);
    return read(client.send(token, route, message, Client.PATIENCE).text()).required("result");
  }

  static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
