package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import org.jspecify.annotations.Nullable;

/// The form in which the model is asked to respond, and in which the process gets its response.
///
/// @param parsesText whether a text response is also offered as JSON, if it is JSON
/// @param schema empty for any JSON
record ResponseFormat(
    boolean isJson, boolean parsesText, ObjectNode schema, String schemaName, boolean hasMessage) {

  static ResponseFormat of(Input response) {
    Input format = response.context("format");
    String name = format.has("schemaName") ? format.text("schemaName") : "Response";
    if (!Tool.NAME.matcher(name).matches())
      throw format.wrong("schemaName", "up to 64 letters, digits, '_' and '-'");
    return new ResponseFormat(
        format.choice("type", "text", "text", "json").equals("json"),
        format.flag("parseJson"),
        format.context("schema").fields(),
        name,
        response.flag("includeAssistantMessage"));
  }

  /// A system prompt that also asks for this format.
  String instruct(String systemPrompt) {
    if (!isJson) return systemPrompt;
    String instruction = "Give your final response as JSON only, without any other text.";
    if (!schema.isEmpty()) instruction += " It must match this JSON Schema: " + schema;
    return (systemPrompt + "\n\n" + instruction).strip();
  }

  /// Why a response cannot be the final one in this format; empty if it can, or calls tools.
  String problemOf(Assistant response, ModelOutput output) {
    return isJson && response.toolCalls().isEmpty() ? problemOf(jsonOf(response), output) : "";
  }

  private static String problemOf(@Nullable JsonNode json, ModelOutput output) {
    return json == null ? "invalid JSON" : output.problemOf(json, _ -> false);
  }

  private static @Nullable JsonNode jsonOf(Assistant response) {
    return Trees.parse(withoutFence(response.text()).getBytes(UTF_8));
  }

  /// The agent's result for a response that has no problem.
  ObjectNode resultOf(Assistant response, ModelOutput output) {
    ObjectNode result = Trees.object();
    boolean isFinal = response.toolCalls().isEmpty();
    if (!isJson && (isFinal || !response.text().isEmpty()))
      result.put("responseText", response.text());
    if (isFinal && (isJson || parsesText)) {
      JsonNode json = jsonOf(response);
      if (problemOf(json, output).isEmpty()) result.set("responseJson", json);
    }
    if (hasMessage) result.set("responseMessage", messageOf(response));
    return result;
  }

  /// Models often put JSON into a Markdown code block.
  private static String withoutFence(String response) {
    String text = response.strip();
    int start = text.indexOf('\n');
    boolean isFenced = text.startsWith("```") && text.endsWith("```") && start > 0;
    return isFenced ? text.substring(start, text.length() - 3) : text;
  }

  private static ObjectNode messageOf(Assistant response) {
    ObjectNode message = Trees.object().put("role", "assistant");
    ArrayNode content = message.putArray("content");
    if (!response.text().isEmpty())
      content.addObject().put("type", "text").put("text", response.text());
    message
        .putObject("metadata")
        .put("model", response.model())
        .put("finishReason", response.finishReason())
        .putObject("tokenUsage")
        .put("inputTokenCount", response.usage().inputTokens())
        .put("outputTokenCount", response.usage().outputTokens());
    return message;
  }
}
