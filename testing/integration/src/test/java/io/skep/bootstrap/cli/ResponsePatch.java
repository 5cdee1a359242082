package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// Changes values in a real response, for states that a test cannot bring a broker into.
final class ResponsePatch {
  private ResponsePatch() {}

  /// Returns `real` with the values of `patch`.
  ///
  /// Objects are merged. An array gets the length of the patch's array, and its last real item is
  /// the template for additional items.
  ///
  /// @throws AssertionError if the patch names a field that the real object does not have
  static JsonNode apply(JsonNode real, JsonNode patch) {
    if (real instanceof ObjectNode object && patch.isObject()) {
      ObjectNode merged = object.deepCopy();
      for (var field : patch.properties()) {
        assertTrue(real.has(field.getKey()), () -> "No field " + field.getKey() + " in " + real);
        merged.set(field.getKey(), apply(real.get(field.getKey()), field.getValue()));
      }
      return merged;
    }
    if (real instanceof ArrayNode array && patch.isArray()) {
      ArrayNode merged = array.arrayNode();
      for (int i = 0; i < patch.size(); i++)
        merged.add(apply(real.path(Math.min(i, real.size() - 1)), patch.get(i)));
      return merged;
    }
    return patch;
  }
}
