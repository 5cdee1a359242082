package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;

/// Where exported records are kept.
interface Feed {
  /// For people, without credentials.
  String name();

  /// Hands over all records, in any order and perhaps with repeats. Each has a `partitionId`, a
  /// `position`, a `recordType`, a `valueType` and an `intent`.
  ///
  /// @param coverage receives the gaps that only the feed can detect
  void read(Consumer<JsonNode> records, Coverage coverage);

  static boolean isRecord(JsonNode json) {
    return json.path("partitionId").asInt() > 0
        && json.path("position").asLong(-1) >= 0
        && json.path("recordType").isTextual()
        && json.path("valueType").isTextual()
        && json.path("intent").isTextual();
  }
}
