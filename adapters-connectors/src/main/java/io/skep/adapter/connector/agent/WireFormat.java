package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The JSON that a provider's API takes and returns.
interface WireFormat {
  /// What is sent in one call.
  ///
  /// @param systemPrompt blank for none
  record Request(
      String systemPrompt,
      List<Message> messages,
      List<Tool> tools,
      ResponseFormat format,
      Attachments attachments) {}

  /// Adds a request to a body that has the model's name and parameters.
  ///
  /// @throws ConnectorException if a document cannot be loaded
  void write(Request request, ObjectNode body);

  /// The message in the body of a successful response; `null` if it has none.
  @Nullable Assistant read(JsonNode body);
}
