package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.agent.Message.Status;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.Usage;
import io.skep.adapter.connector.agent.Message.User;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Anthropic's messages API.
final class AnthropicMessages implements WireFormat {
  @Override
  public String write(Request request, ObjectNode body) {
    // Not the API's structured outputs: they reject many valid schemas, and not all models have
    // them.
    String system = request.format().instruct(request.systemPrompt());
    if (!system.isBlank()) body.put("system", system);
    for (Tool tool : request.tools()) {
      body.withArrayProperty("tools")
          .addObject()
          .put("name", tool.name())
          .put("description", tool.description())
          .set("input_schema", tool.schema());
    }
    var history = new History(request.account(), body, "messages", "system", "tools");
    for (Message message : request.messages()) {
      switch (message) {
        case User user -> addParts(request.attachments().of(user), history);
        case Assistant response -> addResponse(response, history);
        case ToolResults results -> {
          for (ToolResult result : results.results()) {
            ObjectNode block = history.blocks("user").addObject().put("type", "tool_result");
            block.put("tool_use_id", result.id()).put("content", result.text());
            if (result.status() != Status.COMPLETED) block.put("is_error", true);
          }
          addParts(request.attachments().of(results), history);
        }
      }
    }
    return history.fingerprint();
  }

  private static void addParts(List<Part> parts, History history) {
    for (Part part : parts) {
      ObjectNode block = history.blocks("user").addObject();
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
  private static void addResponse(Assistant response, History history) {
    if (response.text().isBlank() && response.toolCalls().isEmpty()) return;
    ArrayNode original = history.originalOf(response);
    ArrayNode blocks = history.blocks("assistant");
    if (original != null) {
      for (JsonNode block : original)
        if (!block.has("text") || !block.path("text").asText().isBlank()) blocks.add(block);
      return;
    }
    if (!response.text().isBlank())
      blocks.addObject().put("type", "text").put("text", response.text());
    for (ToolCall call : response.toolCalls()) {
      ObjectNode block = blocks.addObject().put("type", "tool_use").put("id", call.id());
      block.put("name", call.name()).set("input", ModelOutput.argumentsOrNone(call));
    }
  }

  @Override
  public @Nullable Assistant read(JsonNode body) {
    if (!body.path("content").isArray()) return null;
    var text = new StringBuilder();
    var calls = new ArrayList<ToolCall>();
    for (JsonNode block : body.path("content")) {
      switch (block.path("type").asText()) {
        case "text" -> text.append(block.path("text").asText(""));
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
        "",
        new Original(body.path("content").toString(), ""));
  }
}
