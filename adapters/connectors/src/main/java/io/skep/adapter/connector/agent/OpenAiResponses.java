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

/// OpenAI's Responses API, without state at the provider: each request has the whole history, with
/// the reasoning in encrypted form.
final class OpenAiResponses implements WireFormat {
  private final boolean hasCacheKey;

  /// Creates the format for one server.
  ///
  /// @param hasCacheKey whether the server takes a key that routes a conversation to its cache
  OpenAiResponses(boolean hasCacheKey) {
    this.hasCacheKey = hasCacheKey;
  }

  @Override
  public String write(Request request, ObjectNode body) {
    body.put("store", false);
    if (hasCacheKey) body.put("prompt_cache_key", request.conversationId());
    for (Tool tool : request.tools()) {
      // The default is strict, which rejects optional parameters.
      body.withArrayProperty("tools")
          .addObject()
          .put("type", "function")
          .put("name", tool.name())
          .put("description", tool.description())
          .put("strict", false)
          .set("parameters", tool.schemaWithItems());
    }
    ResponseFormat format = request.format();
    boolean hasSchema = format.isJson() && !format.schema().isEmpty();
    if (format.isJson()) {
      ObjectNode json = body.putObject("text").putObject("format");
      json.put("type", hasSchema ? "json_schema" : "json_object");
      if (hasSchema)
        json.put("name", format.schemaName()).put("strict", false).set("schema", format.schema());
    }
    var history = new History(request.account(), body, "input", "tools");
    ArrayNode items = history.messages();
    // Not as `instructions`: the API rejects `json_object` unless a message asks for JSON.
    String system = hasSchema ? request.systemPrompt() : format.instruct(request.systemPrompt());
    if (!system.isBlank()) items.addObject().put("role", "system").put("content", system);
    for (Message message : request.messages()) {
      switch (message) {
        case User user -> addUser(request.attachments().of(user), items);
        case Assistant response -> addResponse(response, history);
        case ToolResults results -> {
          for (ToolResult result : results.results()) {
            ObjectNode item = items.addObject().put("type", "function_call_output");
            item.put("call_id", result.id()).put("output", result.text());
          }
          addUser(request.attachments().of(results), items);
        }
      }
    }
    return history.fingerprint();
  }

  private static void addUser(List<Part> parts, ArrayNode items) {
    if (parts.isEmpty()) return;
    ArrayNode content = items.addObject().put("role", "user").putArray("content");
    for (Part part : parts) {
      ObjectNode json = content.addObject();
      switch (part) {
        case Part.Text(String text) -> json.put("type", "input_text").put("text", text);
        case Part.File file when file.isImage() ->
            json.put("type", "input_image").put("detail", "auto").put("image_url", file.dataUrl());
        case Part.File file ->
            json.put("type", "input_file")
                .put("filename", file.name())
                .put("file_data", file.dataUrl());
      }
    }
  }

  /// Without their reasoning, items are rejected if they have their original `id`.
  private static void addResponse(Assistant response, History history) {
    ArrayNode original = history.originalOf(response);
    ArrayNode items = history.messages();
    if (original != null) {
      items.addAll(original);
      return;
    }
    if (!response.text().isEmpty())
      items.addObject().put("role", "assistant").put("content", response.text());
    for (ToolCall call : response.toolCalls()) {
      items
          .addObject()
          .put("type", "function_call")
          .put("call_id", call.id())
          .put("name", call.name())
          .put("arguments", ModelOutput.argumentsOrNone(call).toString());
    }
  }

  @Override
  public @Nullable Assistant read(JsonNode body) {
    JsonNode output = body.path("output");
    if (!output.isArray() || body.hasNonNull("error")) return null;
    String reason = body.at("/incomplete_details/reason").asText(body.path("status").asText(""));
    var text = new StringBuilder();
    var commentary = new StringBuilder();
    var calls = new ArrayList<ToolCall>();
    boolean canBeSentAgain = true;
    for (JsonNode item : output) {
      if (reason.equals("completed")) reason = item.path("status").asText(reason);
      switch (item.path("type").asText()) {
        case "message" -> {
          boolean isCommentary = item.path("phase").asText().equals("commentary");
          for (JsonNode part : item.path("content")) {
            if (part.path("type").asText().equals("refusal")) reason = "refusal";
            (isCommentary ? commentary : text).append(part.path("text").asText(""));
          }
        }
        case "function_call" ->
            calls.add(
                new ToolCall(
                    item.path("call_id").asText(""),
                    item.path("name").asText(""),
                    item.path("arguments").asText(""),
                    ""));
        // An item that has only an id refers to state that was not stored.
        case "reasoning" ->
            canBeSentAgain &=
                item.hasNonNull("encrypted_content") || !item.path("content").isEmpty();
        default -> {}
      }
    }
    JsonNode usage = body.path("usage");
    return new Assistant(
        (text.isEmpty() ? commentary : text).toString(),
        calls,
        body.path("model").asText(""),
        reason,
        new Usage(usage.path("input_tokens").asLong(), usage.path("output_tokens").asLong()),
        "",
        canBeSentAgain ? new Original(output.toString(), "") : Original.NONE);
  }
}
