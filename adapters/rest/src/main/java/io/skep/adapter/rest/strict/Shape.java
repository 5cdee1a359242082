package io.skep.adapter.rest.strict;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the strict view changes in a JSON value. For an array, it applies to each element.
///
/// @param isOmitted whether the property with this value is left out
/// @param properties the shapes of an object's properties; those without changes are absent
/// @param otherProperties the shape of the values of a map, `null` if they do not change
/// @param substitutes the JSON text that replaces a string, by that string
/// @param hidden the strings with which the enclosing item is not part of the view
/// @param insteadOfNull the JSON text that replaces null; `null` to keep it
record Shape(
    boolean isOmitted,
    Map<String, Shape> properties,
    @Nullable Shape otherProperties,
    Map<String, String> substitutes,
    Set<String> hidden,
    @Nullable String insteadOfNull) {

  static final Shape UNCHANGED = new Shape(false, Map.of(), null, Map.of(), Set.of(), null);
  static final Shape OMITTED = new Shape(true, Map.of(), null, Map.of(), Set.of(), null);

  Shape of(String property) {
    return properties.getOrDefault(property, otherProperties == null ? UNCHANGED : otherProperties);
  }

  boolean changes() {
    return !equals(UNCHANGED);
  }
}
