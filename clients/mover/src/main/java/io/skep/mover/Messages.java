package io.skep.mover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.mover.source.BufferedMessage;
import java.time.Instant;

/// Has the target keep the messages that the source has kept.
final class Messages {
  private Messages() {}

  /// A message without an id gets one, so that a run which is repeated does not keep it twice.
  ///
  /// @throws Refusal if the target does not take it
  static void bring(BufferedMessage message, Target target) {
    ObjectNode body =
        Json.object()
            .put("name", message.name())
            .put("correlationKey", message.correlationKey())
            .put("deadline", Instant.ofEpochMilli(message.deadlineMs()).toString())
            .put(
                "messageId",
                message.messageId().isEmpty() ? "moved-" + message.id() : message.messageId())
            .put("tenantId", target.tenant(message.tenantId()));
    if (!message.businessId().isEmpty()) body.put("businessId", message.businessId());
    message.correlatedProcessIds().forEach(body.putArray("processDefinitionIds")::add);
    try {
      target.api().post("/messages/import", body.set("variables", message.variables()));
    } catch (Refusal e) {
      if (e.status() != 409) throw e;
    }
  }
}
