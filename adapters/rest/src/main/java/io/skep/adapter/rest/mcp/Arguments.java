package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.http.Problem;
import org.jspecify.annotations.Nullable;

/// The arguments of one call. What becomes a part of a target is checked here, and what goes into a
/// body by the route that reads it. Each method throws a [Problem] for a value that it cannot use.
final class Arguments {
  private final ObjectNode given;

  /// @throws Problem if one is unknown: a misspelt filter must not find everything
  Arguments(ObjectNode given, InputSchema schema) {
    for (var each : given.properties()) {
      if (schema.takes(each.getKey())) continue;
      throw Problem.invalid(
          "Expected only the arguments %s, but there is '%s'"
              .formatted(schema.names(), each.getKey()));
    }
    this.given = given;
  }

  /// A required key, given as a text or as a number.
  long key(String name) {
    try {
      return Long.parseLong(given.path(name).asText());
    } catch (NumberFormatException _) {
      throw wrong(name, "a key, which is a string of digits");
    }
  }

  /// `null` if it is not given.
  @Nullable String text(String name) {
    if (!given.hasNonNull(name)) return null;
    if (!given.path(name).isTextual()) throw wrong(name, "a string");
    return given.path(name).asText();
  }

  /// `false` if it is not given.
  boolean flag(String name) {
    if (given.hasNonNull(name) && !given.path(name).isBoolean()) throw wrong(name, "true or false");
    return given.path(name).asBoolean();
  }

  /// 0 or more; 0 if it is not given.
  int count(String name) {
    if (!given.hasNonNull(name)) return 0;
    JsonNode value = given.path(name);
    if (!value.isInt() || value.intValue() < 0) throw wrong(name, "a whole number from 0");
    return value.intValue();
  }

  /// All but some, as the body of a call.
  ObjectNode without(String... names) {
    ObjectNode body = Trees.object().setAll(given);
    for (String name : names) body.remove(name);
    return body;
  }

  private Problem wrong(String name, String expected) {
    return Problem.invalid(
        "Expected %s to be %s, but it is %s"
            .formatted(name, expected, given.has(name) ? given.get(name) : "missing"));
  }
}
