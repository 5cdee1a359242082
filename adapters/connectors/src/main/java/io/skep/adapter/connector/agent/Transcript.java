package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.Trees;
import java.util.List;

/// Writes `context.conversation.messages`, which models made for Camunda read. The agent itself
/// never reads it.
final class Transcript {
  private Transcript() {}

  static ArrayNode of(Conversation conversation) {
    ArrayNode all = Trees.MAPPER.createArrayNode();
    var output = new ModelOutput(conversation);
    for (Message message : conversation.messages()) {
      ObjectNode json = all.addObject();
      switch (message) {
        case User user -> putContent(json.put("role", "user"), user.text(), user.documents());
        case Assistant response -> {
          putContent(json.put("role", "assistant"), response.text(), List.of());
          for (ToolCall call : response.toolCalls()) {
            ObjectNode item = json.withArrayProperty("toolCalls").addObject();
            item.put("id", call.id()).put("name", call.name());
            // The arguments of a refused call may be what no variable must get.
            if (call.refusal().isEmpty()) item.set("arguments", ModelOutput.argumentsOrNone(call));
          }
        }
        case ToolResults(var results) -> {
          ArrayNode items = json.put("role", "tool_call_result").putArray("results");
          for (ToolResult result : results) {
            ObjectNode item = items.addObject().put("id", result.id()).put("name", result.name());
            item.set("content", contentOf(result, output));
          }
        }
      }
    }
    return all;
  }

  /// A context or a list stays text if a connector could take a part of it for an instruction.
  private static JsonNode contentOf(ToolResult result, ModelOutput output) {
    JsonNode json = Trees.parse(result.text().getBytes(UTF_8));
    return json != null && json.isContainerNode() && output.problemOf(json, _ -> false).isEmpty()
        ? json
        : TextNode.valueOf(result.text());
  }

  private static void putContent(ObjectNode message, String text, List<JsonNode> documents) {
    ArrayNode content = message.putArray("content");
    if (!text.isEmpty()) content.addObject().put("type", "text").put("text", text);
    documents.forEach(one -> content.addObject().put("type", "document").set("document", one));
  }
}
