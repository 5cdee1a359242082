package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.JsonNode;

/// A job that has not ended.
///
/// @param kind as the instance format has it
/// @param type empty if the source does not have it
/// @param priority a missing node if the source has none
/// @param retryAtMs the end of its back-off, in epoch milliseconds; 0 if it has none
public record Job(
    long key,
    String kind,
    String type,
    int retries,
    JsonNode priority,
    JsonNode headers,
    long retryAtMs) {
  public static final String WORK = "BPMN_ELEMENT";

  /// What the keys of the engine's own headers begin with.
  public static final String HEADER = "io.camunda.zeebe:";

  /// The kind as the instance format has it.
  ///
  /// @param kind as records and searches have it; empty before 8.5
  /// @param event what a listener hears, such as `START`
  public static String kindOf(String kind, String event) {
    if (kind.endsWith("_LISTENER")) return event + "_LISTENER";
    return kind.isEmpty() ? WORK : kind;
  }

  public boolean isListener() {
    return kind.endsWith("_LISTENER");
  }

  public Job retryingAt(long atMs) {
    return new Job(key, kind, type, retries, priority, headers, atMs);
  }
}
