package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// OpenAI's chat completions, which Azure and most local model servers offer too.
final class ChatCompletions implements WireFormat {
  /// Members of a message in which compatible servers return the reasoning for its tool calls.
  private static final List<String> REASONING = List.of("reasoning_content", "reasoning_details");

  /// The member of a tool call in which Gemini returns the signature of its reasoning.
  private static final String EXTRA = "extra_content";

  private final boolean returnsReasoning;
  private final boolean infersReason;

  /// @param returnsReasoning whether tool calls are sent back with the reasoning that came with
  ///   them. Servers that send it reject a request without it, and OpenAI has no such members
  /// @param infersReason whether a refusal and a missing stop reason get a reason for [StopReasons]
  ChatCompletions(boolean returnsReasoning, boolean infersReason) {
    this.infersReason = infersReason;
    this.returnsReasoning = returnsReasoning;
  }

  @Override
  public String write(Request request, ObjectNode body) {
    ResponseFormat format = request.format();
    boolean hasSchema = format.isJson() && !format.schema().isEmpty();
    // The API rejects `json_object` unless a message asks for JSON.
    String system = hasSchema ? request.systemPrompt() : format.instruct(request.systemPrompt());
    ArrayNode messages = body.putArray("messages");
    if (!system.isBlank()) messages.addObject().put("role", "system").put("content", system);
    for (Message message : request.messages()) {
      switch (message) {
        case User user -> addUser(request.attachments().of(user), messages);
        case Assistant response -> addResponse(response, messages.addObject());
        case ToolResults results -> {
          for (ToolResult result : results.results()) {
            ObjectNode json = messages.addObject().put("role", "tool");
            json.put("tool_call_id", result.id()).put("content", result.text());
          }
          addUser(request.attachments().of(results), messages);
        }
      }
    }
    for (Tool tool : request.tools()) {
      body.withArrayProperty("tools")
          .addObject()
          .put("type", "function")
          .putObject("function")
          .put("name", tool.name())
          .put("description", tool.description())
          .set("parameters", tool.schemaWithItems());
    }
    if (hasSchema) {
      body.putObject("response_format")
          .put("type", "json_schema")
          .putObject("json_schema")
          .put("name", format.schemaName())
          .set("schema", format.schema());
    } else if (format.isJson()) body.putObject("response_format").put("type", "json_object");
    return "";
  }

  private static void addUser(List<Part> parts, ArrayNode messages) {
    if (parts.isEmpty()) return;
    ObjectNode message = messages.addObject().put("role", "user");
    // Some local servers take only a string.
    if (parts.size() == 1 && parts.getFirst() instanceof Part.Text(String text)) {
      message.put("content", text);
      return;
    }
    for (Part part : parts) {
      ObjectNode json = message.withArrayProperty("content").addObject();
      switch (part) {
        case Part.Text(String text) -> json.put("type", "text").put("text", text);
        case Part.File file -> {
          String type = file.isImage() ? "image_url" : "file";
          ObjectNode content = json.put("type", type).putObject(type);
          if (file.isImage()) content.put("url", file.dataUrl());
          else content.put("filename", file.name()).put("file_data", file.dataUrl());
        }
      }
    }
  }

  private void addResponse(Assistant response, ObjectNode json) {
    json.put("role", "assistant");
    if (!response.text().isEmpty() || response.toolCalls().isEmpty())
      json.put("content", response.text());
    for (ToolCall call : response.toolCalls()) {
      // Some servers parse the arguments of earlier calls.
      json.withArrayProperty("tool_calls")
          .addObject()
          .put("id", call.id())
          .put("type", "function")
          .putObject("function")
          .put("name", call.name())
          .put("arguments", ModelOutput.argumentsOrNone(call).toString());
    }
    if (returnsReasoning
        && Trees.parse(response.reasoning().getBytes(UTF_8)) instanceof ObjectNode reasoning)
      addReasoning(reasoning, json);
  }

  private static void addReasoning(ObjectNode reasoning, ObjectNode message) {
    for (String name : REASONING) if (reasoning.has(name)) message.set(name, reasoning.path(name));
    JsonNode calls = message.path("tool_calls");
    for (int at = 0; at < calls.size(); at++) {
      JsonNode extra = reasoning.path(EXTRA).path(Integer.toString(at));
      if (!extra.isMissingNode()) ((ObjectNode) calls.path(at)).set(EXTRA, extra);
    }
  }

  /// The reasoning for a message's tool calls as JSON; empty if there is none. Extra content is
  /// kept by the position of its call, whose id may still change.
  private static String reasoningOf(JsonNode message) {
    JsonNode calls = message.path("tool_calls");
    if (calls.isEmpty()) return "";
    ObjectNode reasoning = Trees.object();
    for (String name : REASONING)
      if (message.hasNonNull(name)) reasoning.set(name, message.path(name));
    for (int at = 0; at < calls.size(); at++)
      if (calls.path(at).hasNonNull(EXTRA))
        reasoning.withObjectProperty(EXTRA).set(Integer.toString(at), calls.path(at).path(EXTRA));
    return reasoning.isEmpty() ? "" : reasoning.toString();
  }

  @Override
  public @Nullable Assistant read(JsonNode body) {
    JsonNode choice = body.path("choices").path(0);
    JsonNode message = choice.path("message");
    if (!message.isObject()) return null;
    var calls = new ArrayList<ToolCall>();
    for (JsonNode call : message.path("tool_calls")) {
      JsonNode function = call.path("function");
      calls.add(
          new ToolCall(
              call.path("id").asText(""),
              function.path("name").asText(""),
              function.hasNonNull("arguments") ? Input.plain(function.path("arguments")) : "",
              ""));
    }
    var text = new StringBuilder(message.path("content").asText(""));
    boolean isRefused = !message.path("refusal").asText("").isEmpty();
    for (JsonNode part : message.path("content")) {
      text.append(part.path("text").asText(""));
      isRefused |= part.path("type").asText().equals("refusal");
    }
    String reason = infersReason && isRefused ? "refusal" : choice.path("finish_reason").asText("");
    // Some compatible servers report a reason only if they cut a response off.
    if (infersReason && reason.isEmpty() && !(text.isEmpty() && calls.isEmpty())) reason = "stop";
    JsonNode usage = body.path("usage");
    return new Assistant(
        text.isEmpty() ? message.path("refusal").asText("") : text.toString(),
        calls,
        body.path("model").asText(""),
        reason,
        new Usage(usage.path("prompt_tokens").asLong(), usage.path("completion_tokens").asLong()),
        reasoningOf(message),
        Original.NONE);
  }
}
