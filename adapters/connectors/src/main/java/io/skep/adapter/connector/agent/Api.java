package io.skep.adapter.connector.agent;

/// An API through which models are called.
enum Api {
  /// OpenAI's chat completions.
  COMPLETIONS,
  /// OpenAI's Responses API.
  RESPONSES,
  /// Anthropic's Messages API.
  MESSAGES,
  /// Amazon Bedrock's Converse API.
  CONVERSE
}
