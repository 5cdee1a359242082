package io.skep.adapter.rest.strict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives a [Shape] from the marks in a schema of `openapi.yaml`, whose `info` explains them.
///
/// @param schemas all named schemas. Those of Camunda's operations are not recursive.
/// @param operationId the operation that responds with the schema
record ShapeReader(Map<?, ?> schemas, String operationId) {

  Shape read(Map<?, ?> schema) {
    Object extension = schema.get("x-extension");
    if (extension instanceof List<?> operations
        ? operations.contains(operationId)
        : extension != null) return Shape.OMITTED;

    Shape base = base(schema);
    var properties = new HashMap<>(base.properties());
    for (var property : map(schema, "properties").entrySet()) {
      Shape shape = read((Map<?, ?>) property.getValue());
      if (shape.changes()) properties.put((String) property.getKey(), shape);
    }
    Shape others = base.otherProperties();
    if (schema.get("additionalProperties") instanceof Map<?, ?> values) others = read(values);
    var substitutes = new HashMap<>(base.substitutes());
    map(schema, "x-strict-substitutes")
        .forEach((value, substitute) -> substitutes.put((String) value, json(substitute)));
    var hidden = new HashSet<>(base.hidden());
    if (schema.get("x-strict-hides") instanceof List<?> values)
      values.forEach(value -> hidden.add((String) value));
    Object instead = schema.get("x-strict-default");
    return new Shape(
        false,
        properties,
        others != null && others.changes() ? others : null,
        substitutes,
        hidden,
        instead == null ? base.insteadOfNull() : json(instead));
  }

  /// The shape of the schema that this one refers to, has as elements, or makes nullable.
  private Shape base(Map<?, ?> schema) {
    if (schema.get("$ref") instanceof String reference) {
      String name = reference.substring(reference.lastIndexOf('/') + 1);
      return read((Map<?, ?>) requireNonNull(schemas.get(name), reference));
    }
    if (schema.get("items") instanceof Map<?, ?> elements) return read(elements);
    if (schema.get("oneOf") instanceof List<?> orNull) return read((Map<?, ?>) orNull.getFirst());
    return Shape.UNCHANGED;
  }

  private static String json(@Nullable Object scalar) {
    return scalar instanceof String text
        ? new String(Json.quote(text), UTF_8)
        : String.valueOf(scalar);
  }

  /// Returns the mapping under a key, which is empty if the key is absent.
  static Map<?, ?> map(Map<?, ?> parent, String key) {
    return parent.get(key) instanceof Map<?, ?> child ? child : Map.of();
  }
}
