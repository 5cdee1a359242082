package io.skep.adapter.rest.mcp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Builds the JSON Schema of an object, such as the arguments of a tool.
final class InputSchema {
  private final Map<String, Object> properties = new LinkedHashMap<>();
  private final List<String> required = new ArrayList<>();
  private boolean isOpen;

  /// The schema of a value.
  ///
  /// @param type one name of a type, or a list of them
  /// @param description empty for none
  static Map<String, Object> value(Object type, String description) {
    var schema = new LinkedHashMap<String, Object>();
    schema.put("type", type);
    if (!description.isEmpty()) schema.put("description", description);
    return schema;
  }

  static Map<String, Object> choice(List<String> values) {
    Map<String, Object> schema = value("string", "");
    schema.put("enum", values);
    return schema;
  }

  static Map<String, Object> list(Map<String, Object> item, String description) {
    Map<String, Object> schema = value("array", description);
    schema.put("items", item);
    return schema;
  }

  /// Adds a required key. It is a text, since JavaScript would round it as a number.
  InputSchema key(String name) {
    return needing(name, value("string", "The key, as a string of digits"));
  }

  InputSchema needing(String name, Map<String, Object> schema) {
    required.add(name);
    return with(name, schema);
  }

  InputSchema with(String name, String type, String description) {
    return with(name, value(type, description));
  }

  InputSchema with(String name, Map<String, Object> schema) {
    properties.put(name, schema);
    return this;
  }

  /// Takes properties of any name.
  InputSchema open() {
    isOpen = true;
    return this;
  }

  boolean takes(String name) {
    return isOpen || properties.containsKey(name);
  }

  Set<String> names() {
    return properties.keySet();
  }

  Map<String, Object> toMap() {
    return toMap("");
  }

  Map<String, Object> toMap(String description) {
    Map<String, Object> schema = value("object", description);
    schema.put("properties", properties);
    if (isOpen) schema.put("additionalProperties", true);
    if (!required.isEmpty()) schema.put("required", required);
    return schema;
  }
}
