package io.skep.spring.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.springframework.util.ConcurrentLruCache;

/// Translates between the key of a process instance and the ID by which the application knows it.
///
/// An instance that was started inside a transaction got a UUID before it had a key, and an
/// imported instance keeps the ID of its source. The ID of any other instance is its key. The
/// instance itself carries its ID, so the translation does not depend on the application's tables.
public final class InstanceIds {
  /// The start of the tag that holds the ID.
  public static final String TAG = "skep-id:";

  /// The variable that holds the ID of an instance that a message started, which has no tags.
  public static final String VARIABLE = "skepInstanceId";

  /// Keys have their partition, from 1, above this bit. Numeric IDs of Camunda 7 are far smaller.
  private static final long FIRST_KEY = 1L << 51;

  private static final List<?> NEWEST_FIRST =
      List.of(Map.of("field", "startDate", "order", "DESC"));

  private final SkepClient client;
  private final ConcurrentLruCache<Long, Known> ids;

  private record Known(String id, boolean isFinal) {}

  public InstanceIds(SkepClient client) {
    this.client = client;
    ids = new ConcurrentLruCache<>(10_000, key -> read(client, key));
  }

  /// Returns whether the text is a key of Skep, as opposed to another ID.
  public static boolean isKey(String id) {
    try {
      return !id.startsWith("+") && Long.parseLong(id) >= FIRST_KEY;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  /// Returns the ID of an instance, or its key if the history does not have the instance.
  ///
  /// @throws SkepException if the gateway cannot be asked
  public String idOf(long processInstanceKey) {
    try {
      Known known = ids.get(processInstanceKey);
      if (!known.isFinal()) ids.remove(processInstanceKey);
      return known.id();
    } catch (SkepException e) {
      if (e.isRejection(404)) return Long.toString(processInstanceKey);
      throw e;
    }
  }

  /// Returns the key for an ID, or nothing if no instance has the ID yet. A key is returned as it
  /// is. Of an instance and its restarts, the newest has the ID.
  ///
  /// @throws SkepException if the gateway cannot be asked
  public OptionalLong keyOf(String id) {
    if (isKey(id)) return OptionalLong.of(Long.parseLong(id));
    String json = SkepClient.json().getNodeFactory().textNode(id).toString();
    List<Map<String, ?>> filters =
        List.of(
            Map.of("tags", List.of(TAG + id)),
            Map.of("importId", id),
            Map.of("variables", List.of(Map.of("name", VARIABLE, "value", json))));
    for (Map<String, ?> filter : filters) {
      for (JsonNode item : client.search("process-instances", filter, NEWEST_FIRST, 1_000)) {
        var instance = new ProcessInstance(item);
        // Called instances can have copies of the tag and of the variable.
        if (idOf(client, instance).equals(id))
          return OptionalLong.of(Long.parseLong(instance.processInstanceKey()));
      }
    }
    return OptionalLong.empty();
  }

  private static Known read(SkepClient client, long key) {
    var instance = new ProcessInstance(client.get("/v2/process-instances/" + key));
    String id = idOf(client, instance);
    if (!isKey(id) || instance.hasParentProcessInstanceKey()) return new Known(id, true);
    // A message's variables arrive with the start event, after the start listeners of the process.
    Map<String, ?> startEvents =
        Map.of(
            "processInstanceKey",
            id,
            "type",
            "START_EVENT",
            "state",
            "COMPLETED",
            "tenantId",
            instance.tenantId());
    boolean hasStarted = client.count("element-instances", startEvents) > 0;
    return new Known(hasStarted ? idOf(client, instance) : id, hasStarted);
  }

  private static String idOf(SkepClient client, ProcessInstance instance) {
    String key = instance.processInstanceKey();
    String importId = instance.hasImportId() ? instance.importId() : key;
    // The key from another cluster could not be distinguished from one of this cluster.
    if (!isKey(importId)) return importId;
    if (instance.hasParentProcessInstanceKey()) return key;
    for (String tag : instance.tags()) if (tag.startsWith(TAG)) return tag.substring(TAG.length());
    Map<String, ?> filter =
        Map.of(
            "processInstanceKey", key,
            "scopeKey", key,
            "name", VARIABLE,
            "tenantId", instance.tenantId());
    for (JsonNode variable : client.search("variables", filter)) {
      JsonNode value = SkepClient.parseOrMissing(new Variable(variable).value());
      if (value.isTextual()) return value.asText();
    }
    return key;
  }
}
