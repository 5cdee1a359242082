package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.Usage;
import io.skep.adapter.connector.agent.Message.User;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Amazon Bedrock's Converse API.
final class BedrockConverse implements WireFormat {
  private final String model;
  private final boolean caches;

  /// Creates the format for one model.
  ///
  /// @param model for the stored responses, in which the API does not name it
  /// @param caches whether requests end with a cache point, which not all models take
  BedrockConverse(String model, boolean caches) {
    this.model = model;
    this.caches = caches;
  }

  @Override
  public String write(Request request, ObjectNode body) {
    String system = request.format().instruct(request.systemPrompt());
    if (!system.isBlank()) body.putArray("system").addObject().put("text", system);
    for (Tool tool : request.tools()) {
      body.withObjectProperty("toolConfig")
          .withArrayProperty("tools")
          .addObject()
          .putObject("toolSpec")
          .put("name", tool.name())
          .put("description", tool.description())
          .putObject("inputSchema")
          .set("json", tool.schema());
    }
    var history = new History(request.account(), body, "messages", "system", "toolConfig");
    // Without `toolConfig`, the API rejects the blocks of tool calls and their results.
    boolean hasTools = !request.tools().isEmpty();
    for (Message message : request.messages()) {
      switch (message) {
        case User user -> addParts(request.attachments().of(user), history);
        case Assistant response when !hasTools && !response.toolCalls().isEmpty() ->
            addCallsAsText(response, history);
        case Assistant response -> addResponse(response, history);
        case ToolResults results -> {
          for (ToolResult result : results.results())
            addResult(result, hasTools, history.blocks("user").addObject());
          addParts(request.attachments().of(results), history);
        }
      }
    }
    // The cache point moves with each request, and is no part of what thinking is bound to.
    String fingerprint = history.fingerprint();
    if (caches) history.blocks("user").addObject().putObject("cachePoint").put("type", "default");
    return fingerprint;
  }

  /// Only some models take a `status`, and the text says if a tool did not run.
  private static void addResult(ToolResult result, boolean hasTools, ObjectNode block) {
    if (!hasTools) {
      block.put(
          "text",
          "Result of the tool %s (%s): %s".formatted(result.name(), result.id(), result.text()));
      return;
    }
    ObjectNode fields = block.putObject("toolResult").put("toolUseId", result.id());
    fields.putArray("content").addObject().put("text", result.text());
  }

  private static void addCallsAsText(Assistant response, History history) {
    ArrayNode blocks = history.blocks("assistant");
    if (!response.text().isBlank()) blocks.addObject().put("text", response.text());
    for (ToolCall call : response.toolCalls()) {
      String text =
          "Called the tool %s (%s) with %s"
              .formatted(call.name(), call.id(), ModelOutput.argumentsOrNone(call));
      blocks.addObject().put("text", text);
    }
  }

  private static void addParts(List<Part> parts, History history) {
    for (Part part : parts) {
      ArrayNode blocks = history.blocks("user");
      switch (part) {
        case Part.Text(String text) -> blocks.addObject().put("text", text);
        case Part.File file -> {
          // A document needs a text beside it, and a unique name without dots.
          if (!file.isImage()) blocks.addObject().put("text", "Document '" + file.name() + "':");
          ObjectNode block = blocks.addObject().putObject(file.isImage() ? "image" : "document");
          if (!file.isImage())
            block.put("name", "document-" + history.messages().size() + "-" + blocks.size());
          block.put("format", file.mediaType().substring(file.mediaType().indexOf('/') + 1));
          block.putObject("source").put("bytes", file.base64());
        }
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
    if (!response.text().isBlank()) blocks.addObject().put("text", response.text());
    for (ToolCall call : response.toolCalls()) {
      ObjectNode block = blocks.addObject().putObject("toolUse").put("toolUseId", call.id());
      block.put("name", call.name()).set("input", ModelOutput.argumentsOrNone(call));
    }
  }

  @Override
  public @Nullable Assistant read(JsonNode body) {
    JsonNode content = body.at("/output/message/content");
    if (!content.isArray()) return null;
    var text = new StringBuilder();
    var calls = new ArrayList<ToolCall>();
    for (JsonNode block : content) {
      text.append(block.path("text").asText(""));
      if (block.path("toolUse") instanceof ObjectNode use) {
        calls.add(
            new ToolCall(
                use.path("toolUseId").asText(""),
                use.path("name").asText(""),
                use.path("input").toString(),
                ""));
      }
    }
    JsonNode usage = body.path("usage");
    long inputTokens =
        usage.path("inputTokens").asLong()
            + usage.path("cacheWriteInputTokens").asLong()
            + usage.path("cacheReadInputTokens").asLong();
    return new Assistant(
        text.toString(),
        calls,
        model,
        body.path("stopReason").asText(""),
        new Usage(inputTokens, usage.path("outputTokens").asLong()),
        "",
        new Original(content.toString(), ""));
  }
}
