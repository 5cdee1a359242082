package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// The tools of an ad-hoc sub-process. An element is either one tool, or an MCP client that offers
/// the tools of a server. The agent activates such an element to list its tools, once in a
/// conversation, and again for each call.
///
/// @param mcpClients element ids
record Toolbox(List<Tool> elements, List<String> mcpClients) {
  static final Toolbox EMPTY = new Toolbox(List.of(), List.of());

  private static final String GATEWAY = "io.camunda.agenticai.gateway.type";
  private static final String LIST_ID = "MCP_toolsList_";

  /// The tools in the engine's description of an ad-hoc sub-process.
  ///
  /// @throws InputException if an element cannot be offered
  static Toolbox of(Input holder, String name) {
    var elements = new ArrayList<Tool>();
    var mcpClients = new ArrayList<String>();
    for (Input element : MessageJson.items(holder, name)) {
      String gateway = element.context("properties").text(GATEWAY);
      if (gateway.isEmpty()) elements.add(Tool.of(element));
      else if (gateway.equals("mcpClient")) mcpClients.add(element.required("elementId"));
      else {
        throw new InputException(
            "Expected the tool '%s' to have the gateway type mcpClient or none, but it has '%s'"
                .formatted(element.text("elementId"), gateway));
      }
    }
    return new Toolbox(List.copyOf(elements), List.copyOf(mcpClients));
  }

  boolean isEmpty() {
    return elements.isEmpty() && mcpClients.isEmpty();
  }

  /// The variables `toolCall` for the MCP clients whose tools are not known yet. Notes in the
  /// conversation that their lists are awaited.
  List<ObjectNode> requestLists(Conversation conversation) {
    ObjectNode known = conversation.mcpTools().retain(mcpClients);
    var calls = new ArrayList<ObjectNode>();
    for (String elementId : mcpClients) {
      if (known.hasNonNull(elementId)) continue;
      known.putNull(elementId);
      ObjectNode call = Trees.object().put("method", "tools/list");
      call.putObject("params");
      call.putObject("_meta").put("id", LIST_ID + elementId).put("name", elementId);
      calls.add(call);
    }
    return calls;
  }

  /// The ids of the calls for the lists that a conversation awaits.
  static List<String> awaitedLists(Conversation conversation) {
    return conversation.mcpTools().properties().stream()
        .filter(client -> client.getValue().isNull())
        .map(client -> LIST_ID + client.getKey())
        .toList();
  }

  /// Adds the awaited lists to a conversation.
  ///
  /// @throws InputException if a result is missing, or is no list of tools
  static void acceptLists(Conversation conversation, CollectedResults results) {
    for (String callId : awaitedLists(conversation)) {
      String elementId = callId.substring(LIST_ID.length());
      JsonNode result = results.of(callId);
      JsonNode list = result.path(result.has("tools") ? "tools" : "toolDefinitions");
      if (!list.isArray() || list.valueStream().anyMatch(one -> !one.path("name").isTextual())) {
        throw new InputException(
            "MCP_GATEWAY_INVALID_TOOL_DEFINITIONS",
            ("Expected the result of the MCP client '%s' in 'toolCallResults' to list its tools in"
                    + " 'toolDefinitions', but it does not")
                .formatted(elementId));
      }
      ArrayNode kept = conversation.mcpTools().putArray(elementId);
      for (JsonNode tool : list)
        kept.add(((ObjectNode) tool.deepCopy()).retain("name", "description", "inputSchema"));
    }
  }

  /// All tools for the model. Their order is the same in each step.
  List<Tool> offered(Conversation conversation) {
    Map<String, Tool> byName = new LinkedHashMap<>();
    elements.forEach(tool -> byName.put(tool.name(), tool));
    for (String elementId : mcpClients) {
      for (JsonNode listed : conversation.mcpTools().path(elementId)) {
        String mcpName = listed.path("name").asText();
        String name = "MCP_" + elementId + "___" + mcpName;
        if (!Tool.NAME.matcher(name).matches() || byName.containsKey(name))
          name = substitute(name, elementId);
        ObjectNode schema =
            listed.path("inputSchema") instanceof ObjectNode own ? own.deepCopy() : Trees.object();
        schema.put("type", "object");
        if (!schema.has("properties")) schema.putObject("properties");
        String description = listed.path("description").asText("");
        byName.putIfAbsent(
            name,
            new Tool(
                name, description.isBlank() ? mcpName : description, schema, elementId, mcpName));
      }
    }
    return List.copyOf(byName.values());
  }

  /// MCP allows longer names and more characters than the providers do.
  private static String substitute(String name, String elementId) {
    String plain = name.replaceAll("[^\\w-]", "_");
    String hash = UUID.nameUUIDFromBytes((elementId + " " + name).getBytes(UTF_8)).toString();
    return plain.substring(0, Math.min(plain.length(), 55)) + "_" + hash.substring(0, 8);
  }
}
