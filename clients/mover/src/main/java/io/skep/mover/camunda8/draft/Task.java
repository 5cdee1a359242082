package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user task that has not ended.
///
/// @param createdAtMs epoch milliseconds
/// @param formKey 0 or less if it has no deployed form
/// @param attributes of [#attributesOf]
/// @param change that which its listeners are asked about, as the instance format has it
public record Task(
    long key,
    long createdAtMs,
    long formKey,
    String externalForm,
    ObjectNode attributes,
    @Nullable ObjectNode change) {

  /// Converts the assignee, candidates, dates and priority of a record's value or a search item to
  /// the instance format.
  public static ObjectNode attributesOf(JsonNode told) {
    ObjectNode attributes = Json.object();
    for (String name : List.of("assignee", "dueDate", "followUpDate"))
      if (!told.path(name).asText("").isEmpty()) attributes.put(name, told.path(name).asText());
    for (String name : List.of("candidateGroups", "candidateUsers")) {
      JsonNode names = told.has(name + "List") ? told.path(name + "List") : told.path(name);
      // Records of 8.4 have the list as a text.
      if (names.isTextual() && !names.asText().isEmpty())
        names = Values.parse(name, names.asText());
      if (!names.isEmpty()) attributes.set(name, names);
    }
    if (told.path("priority").asInt(-1) >= 0)
      attributes.put("priority", told.path("priority").asInt());
    return attributes;
  }

  public Task changing(@Nullable ObjectNode other) {
    return new Task(key, createdAtMs, formKey, externalForm, attributes, other);
  }
}
