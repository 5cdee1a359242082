package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Status;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.Usage;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.Trees;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Anthropic's messages API.
final class AnthropicMessages implements WireFormat {
  @Override
  public void write(Request request, ObjectNode body) {
    // Not the API's structured outputs: they reject many valid schemas, and not all models have
    // them.
    String system = request.format().instruct(request.systemPrompt());
    if (!system.isBlank()) body.put("system", system);
    ArrayNode messages = body.putArray("messages");
    for (Message message : request.messages()) {
      switch (message) {
        case User user -> addParts(request.attachments().of(user), messages);
        case Assistant response -> addResponse(response, messages);
        case ToolResults results -> {
          for (ToolResult result : results.results()) {
            ObjectNode block = blocks("user", messages).addObject().put("type", "tool_result");
            block.put("tool_use_id", result.id()).put("content", result.text());
            if (result.status() != Status.COMPLETED) block.put("is_error", true);
          }
          addParts(request.attachments().of(results), messages);
        }
      }
    }
    for (Tool tool : request.tools()) {
      body.withArrayProperty("tools")
          .addObject()
          .put("name", tool.name())
          .put("description", tool.description())
          .set("input_schema", tool.schema());
    }
  }

  /// The content of the last message, or of a new one if the last has the other role.
  private static ArrayNode blocks(String role, ArrayNode messages) {
    JsonNode last = messages.path(messages.size() - 1);
    return last instanceof ObjectNode message && message.path("role").asText().equals(role)
        ? message.withArrayProperty("content")
        : messages.addObject().put("role", role).putArray("content");
  }

  private static void addParts(List<Part> parts, ArrayNode messages) {
    for (Part part : parts) {
      ObjectNode block = blocks("user", messages).addObject();
      switch (part) {
        case Part.Text(String text) -> block.put("type", "text").put("text", text);
        case Part.File file ->
            block
                .put("type", file.isImage() ? "image" : "document")
                .putObject("source")
                .put("type", "base64")
                .put("media_type", file.mediaType())
                .put("data", file.base64());
      }
    }
  }

  /// The API rejects empty messages and blank texts.
  private static void addResponse(Assistant response, ArrayNode messages) {
    if (response.text().isBlank() && response.toolCalls().isEmpty()) return;
    ArrayNode blocks = blocks("assistant", messages);
    if (Trees.parse(response.reasoning().getBytes(UTF_8)) instanceof ArrayNode thinking)
      blocks.addAll(thinking);
    if (!response.text().isBlank())
      blocks.addObject().put("type", "text").put("text", response.text());
    for (ToolCall call : response.toolCalls()) {
      ObjectNode arguments = ModelOutput.argumentsOf(call);
      ObjectNode block = blocks.addObject().put("type", "tool_use").put("id", call.id());
      block.put("name", call.name()).set("input", arguments == null ? Trees.object() : arguments);
    }
  }

  @Override
  public @Nullable Assistant read(JsonNode body) {
    if (!body.path("content").isArray()) return null;
    var text = new StringBuilder();
    var calls = new ArrayList<ToolCall>();
    ArrayNode thinking = Trees.MAPPER.createArrayNode();
    for (JsonNode block : body.path("content")) {
      switch (block.path("type").asText()) {
        case "text" -> text.append(block.path("text").asText(""));
        case "thinking", "redacted_thinking" -> thinking.add(block);
        case "tool_use" ->
            calls.add(
                new ToolCall(
                    block.path("id").asText(""),
                    block.path("name").asText(""),
                    block.path("input").toString(),
                    ""));
        default -> {}
      }
    }
    JsonNode usage = body.path("usage");
    long inputTokens =
        usage.path("input_tokens").asLong()
            + usage.path("cache_creation_input_tokens").asLong()
            + usage.path("cache_read_input_tokens").asLong();
    return new Assistant(
        text.toString(),
        calls,
        body.path("model").asText(""),
        body.path("stop_reason").asText(""),
        new Usage(inputTokens, usage.path("output_tokens").asLong()),
        thinking.isEmpty() ? "" : thinking.toString());
  }
}
