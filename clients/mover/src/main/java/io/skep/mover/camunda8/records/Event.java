package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.skep.api.Json;
import io.skep.mover.source.Deployment;
import java.io.IOException;
import java.io.UncheckedIOException;

/// An exported record of an event.
///
/// @param sourcePosition of the command that has caused it
/// @param timeMs epoch milliseconds
/// @param type its `valueType`
record Event(
    int partition,
    long position,
    long sourcePosition,
    long key,
    long timeMs,
    String type,
    String intent,
    JsonNode value) {
  /// A key has its partition above so many bits, and so has the `sequence` of a record.
  static final int COUNTER_BITS = 51;

  static Event of(JsonNode record) {
    return new Event(
        record.path("partitionId").asInt(),
        record.path("position").asLong(),
        record.path("sourceRecordPosition").asLong(-1),
        record.path("key").asLong(-1),
        record.path("timestamp").asLong(),
        record.path("valueType").asText(),
        record.path("intent").asText(),
        record.path("value"));
  }

  static int partitionOf(long key) {
    return (int) (key >> COUNTER_BITS);
  }

  /// A field of the value; empty if there is none.
  String text(String name) {
    return value.path(name).asText("");
  }

  /// A field of the value; -1 if there is none.
  long number(String name) {
    return value.path(name).asLong(-1);
  }

  /// Records from before 8.3 have none.
  String tenantId() {
    return text("tenantId").isEmpty() ? Deployment.DEFAULT_TENANT : text("tenantId");
  }

  boolean is(String valueType, String anIntent) {
    return type.equals(valueType) && intent.equals(anIntent);
  }

  /// Whether it is about a process instance as a whole, and not one of its elements.
  boolean isOfProcess() {
    return type.equals("PROCESS_INSTANCE") && text("bpmnElementType").equals("PROCESS");
  }

  boolean endsElement() {
    return type.equals("PROCESS_INSTANCE")
        && (intent.equals("ELEMENT_COMPLETED") || intent.equals("ELEMENT_TERMINATED"));
  }

  byte[] toBytes() {
    ArrayNode all = Json.MAPPER.createArrayNode();
    all.add(partition).add(position).add(sourcePosition).add(key).add(timeMs);
    try {
      return Json.MAPPER.writeValueAsBytes(all.add(type).add(intent).add(value));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Event fromBytes(byte[] bytes) {
    try {
      JsonNode all = Json.MAPPER.readTree(bytes);
      return new Event(
          all.path(0).asInt(),
          all.path(1).asLong(),
          all.path(2).asLong(),
          all.path(3).asLong(),
          all.path(4).asLong(),
          all.path(5).asText(),
          all.path(6).asText(),
          all.path(7));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
