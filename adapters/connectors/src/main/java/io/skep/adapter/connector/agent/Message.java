package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/// One message of a conversation, in a form that does not depend on the provider. What the model or
/// a tool wrote is kept as text, so that no connector can take it for a function or a document.
sealed interface Message {
  /// A prompt, or the result of an event sub-process.
  ///
  /// @param documents references, which are loaded for each call
  record User(String text, List<JsonNode> documents, boolean isEvent) implements Message {}

  /// A response of the model.
  ///
  /// @param reasoning JSON that a server with chat completions needs to get back unchanged; empty
  ///   if there is none
  record Assistant(
      String text,
      List<ToolCall> toolCalls,
      String model,
      String finishReason,
      Usage usage,
      String reasoning,
      Original original)
      implements Message {
    Assistant with(List<ToolCall> calls, Original blocks) {
      return new Assistant(text, calls, model, finishReason, usage, reasoning, blocks);
    }
  }

  /// A response as its provider sent it.
  ///
  /// @param blocks a JSON list of the content blocks, including the thinking
  /// @param history the [History#fingerprint] of the request
  record Original(String blocks, String history) {
    static final Original NONE = new Original("", "");
  }

  /// One result for each tool call of the preceding message, in the order of the calls.
  record ToolResults(List<ToolResult> results) implements Message {}

  /// A tool call that the model asks for.
  ///
  /// @param arguments as the model wrote them, which may not be JSON
  /// @param refusal why the tool is not run; empty if it is run
  record ToolCall(String id, String name, String arguments, String refusal) {}

  /// The result of a tool call, as the model receives it.
  ///
  /// @param documents references to the stored documents in the result
  record ToolResult(String id, String name, Status status, String text, List<JsonNode> documents) {}

  /// How a tool call ended.
  enum Status {
    COMPLETED,
    REFUSED,
    CANCELED
  }

  /// The tokens of one call, as the provider counted them; 0 if it did not.
  record Usage(long inputTokens, long outputTokens) {}
}
