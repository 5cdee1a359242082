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
  /// @param account differs with the address, the model and the credential, since thinking is bound
  ///   to these too. It has a secret, so that a stored fingerprint gives away nothing about a
  ///   prompt
  /// @param systemPrompt blank for none
  record Request(
      String account,
      String conversationId,
      String systemPrompt,
      List<Message> messages,
      List<Tool> tools,
      ResponseFormat format,
      Attachments attachments) {
    @Override
    public String toString() {
      return "Request in " + conversationId;
    }
  }

  /// Adds a request to a body that has the model's name and parameters.
  ///
  /// @return the request's [History#fingerprint]; empty if the format keeps no original blocks
  /// @throws ConnectorException if a document cannot be loaded
  String write(Request request, ObjectNode body);

  /// The message in the body of a successful response; `null` if it has none.
  @Nullable Assistant read(JsonNode body);
}
