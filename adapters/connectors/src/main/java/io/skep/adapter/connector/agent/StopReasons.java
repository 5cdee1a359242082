package io.skep.adapter.connector.agent;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import java.util.Locale;

/// Decides from the provider's stop reason whether a response may be used.
final class StopReasons {
  static final String UNFINISHED = "MODEL_RESPONSE_UNFINISHED";

  private StopReasons() {}

  /// Accepts only the reasons that mean a complete response.
  ///
  /// @throws ConnectorException for any other. It allows retries only if the reason is unknown,
  ///   since the same request would reach the same limit or filter again
  static void check(String reason) {
    String message =
        "Expected a complete response from the model, but it stopped with '%s'".formatted(reason);
    switch (reason.toLowerCase(Locale.ROOT)) {
      case "stop", "tool_calls", "completed", "end_turn", "tool_use", "stop_sequence" -> {}
      // Some servers for open models.
      case "eos", "eos_token" -> {}
      case "length", "max_tokens", "max_output_tokens" ->
          throw new InputException(
              "MODEL_RESPONSE_TRUNCATED",
              message + ": raise the limit of tokens, which includes reasoning");
      case "model_context_window_exceeded" ->
          throw new InputException(
              "MODEL_CONTEXT_WINDOW_EXCEEDED",
              message + ": lower 'data.memory.contextWindowSize', or shorten the tools' results");
      case "guardrail_intervened" ->
          throw new InputException(
              "MODEL_RESPONSE_GUARDRAIL_INTERVENED", message + ": a guardrail blocked the content");
      case "content_filter", "content_filtered", "refusal" ->
          throw new InputException(
              "MODEL_RESPONSE_CONTENT_FILTERED",
              message + ": the model or its provider refused the content");
      default -> throw new ConnectorException(UNFINISHED, message);
    }
  }
}
