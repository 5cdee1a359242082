package io.skep.camunda7.code;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.model.ModelElement;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The variables of one job, and the changes that its code makes.
final class JobVariables {
  private static final String LOCAL = "local:";
  private static final Set<String> LOOP_COUNTS =
      Set.of("nrOfInstances", "nrOfActiveInstances", "nrOfCompletedInstances");

  private final VariableConverter converter;
  private final ObjectNode stored;
  private final boolean isInLoop;
  private final String localPrefix;

  /// The values that the code has read, and their JSON at that time.
  private final Map<String, @Nullable Object> read = new HashMap<>();

  private final Map<String, JsonNode> snapshots = new HashMap<>();
  private final Map<String, @Nullable Object> written = new LinkedHashMap<>();
  private final Map<String, @Nullable Object> writtenLocally = new LinkedHashMap<>();
  private final Set<String> removed = new HashSet<>();

  /// @param supportsLocal whether the engine accepts local variables in this job's result
  JobVariables(
      VariableConverter converter, ObjectNode stored, boolean isInLoop, boolean supportsLocal) {
    this.converter = converter;
    this.stored = stored.deepCopy();
    this.isInLoop = isInLoop;
    this.localPrefix = supportsLocal ? LOCAL : "";
    // Skep counts from 1, and Camunda 7 from 0.
    if (isInLoop && stored.path("loopCounter").isIntegralNumber())
      this.stored.put("loopCounter", stored.path("loopCounter").asInt() - 1);
  }

  /// Gives a loop's item the element type of its collection, since the engine copies only the
  /// value.
  void inferType(String item, String collection) {
    String type =
        collection.equals(ModelElement.SPIN_ELEMENTS)
            ? "Json"
            : converter.itemType(stored, item, collection);
    if (type != null) stored.put(VariableConverter.typeVariable(item), type);
  }

  /// Returns a variable that is a JSON object as it is stored, or else an empty object.
  ObjectNode storedObject(String name) {
    return stored.get(name) instanceof ObjectNode object ? object : stored.objectNode();
  }

  Set<String> names() {
    var names = new LinkedHashSet<>(VariableConverter.names(stored));
    names.addAll(written.keySet());
    names.addAll(writtenLocally.keySet());
    names.removeAll(removed);
    names.removeIf(name -> name.equals(InstanceIds.VARIABLE) || name.startsWith("_evaluated"));
    return names;
  }

  boolean has(String name) {
    if (removed.contains(name)) return false;
    if (written.containsKey(name) || isSetLocally(name) || VariableConverter.exists(stored, name))
      return true;
    if (isInLoop && LOOP_COUNTS.contains(name))
      throw new UnsupportedCallException(
          "Reading the variable " + name + " in Java code",
          "Use the size of the loop's collection, or pass the value in an input parameter.");
    return false;
  }

  boolean isSetLocally(String name) {
    return writtenLocally.containsKey(name);
  }

  /// Returns a plain or typed value, and the same object at each call.
  @Nullable Object get(String name) {
    if (!has(name)) return null;
    if (isSetLocally(name)) return writtenLocally.get(name);
    if (written.containsKey(name)) return written.get(name);
    if (!read.containsKey(name)) {
      Object value = converter.read(stored, name);
      read.put(name, value);
      if (stored.path(name).isContainerNode() || isXml(name))
        snapshots.put(name, json(name, value));
    }
    return read.get(name);
  }

  /// Returns those of these variables that exist, with their type variables.
  ObjectNode toJson(Collection<String> wanted) {
    ObjectNode json = stored.objectNode();
    Set<String> existing = names();
    for (String name : wanted) if (existing.contains(name)) converter.put(json, name, get(name));
    return json;
  }

  private boolean isXml(String name) {
    return "Xml".equals(converter.typeOf(stored, name));
  }

  void set(String name, @Nullable Object value, boolean isLocal) {
    if (VariableConverter.REMOVED.equals(value)) removed.add(name);
    else removed.remove(name);
    (isLocal || isSetLocally(name) ? writtenLocally : written).put(name, converter.unpack(value));
  }

  void remove(String name, boolean isLocal) {
    if (has(name)) set(name, VariableConverter.REMOVED, isLocal);
  }

  /// Returns the variables of the job's result. Like Camunda 7, it includes the objects that the
  /// code has modified without setting them again.
  Map<String, JsonNode> changes() {
    var changes = new LinkedHashMap<String, JsonNode>();
    snapshots.forEach(
        (name, before) -> {
          if (!json(name, read.get(name)).equals(before)) add(changes, "", name, read.get(name));
        });
    written.forEach((name, value) -> add(changes, "", name, value));
    writtenLocally.forEach((name, value) -> add(changes, localPrefix, name, value));
    return changes;
  }

  private void add(
      Map<String, JsonNode> changes, String prefix, String name, @Nullable Object value) {
    ObjectNode json = json(name, value);
    String type = VariableConverter.typeVariable(name);
    if (!json.has(type) && stored.hasNonNull(type)) json.putNull(type);
    json.properties().forEach(each -> changes.put(prefix + each.getKey(), each.getValue()));
  }

  private ObjectNode json(String name, @Nullable Object value) {
    ObjectNode json = stored.objectNode();
    converter.put(json, name, value);
    return json;
  }
}
