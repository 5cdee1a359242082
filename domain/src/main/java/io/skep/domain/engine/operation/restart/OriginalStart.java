package io.skep.domain.engine.operation.restart;

import io.skep.domain.json.JsonObject;

/// Describes how an ended instance was started, so that a restart can start it in the same way.
///
/// @param eventId of its start event; empty if the history does not know it
/// @param processDefinitionKey of the definition that has this event. After a migration, it differs
///   from the definition in which the instance ended
/// @param correlationKey of the message that started the instance; empty if there is none
/// @param payload the local variables of the start event, such as those of the message
public record OriginalStart(
    String eventId, long processDefinitionKey, String correlationKey, JsonObject payload) {

  /// The same start with another payload.
  public OriginalStart withPayload(JsonObject other) {
    return new OriginalStart(eventId, processDefinitionKey, correlationKey, other);
  }
}
