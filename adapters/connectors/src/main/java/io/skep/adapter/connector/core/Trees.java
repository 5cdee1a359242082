package io.skep.adapter.connector.core;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// JSON as Jackson's trees, with numbers as exact as they were written.
public final class Trees {
  public static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private Trees() {}

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  public static ObjectNode of(JsonObject object) {
    if (parse(object.text()) instanceof ObjectNode tree) return tree;
    throw new InputException(
        "Expected variables that can be read, but they are nested too deeply or have too long a"
            + " name or number");
  }

  /// `null` if the bytes are not one JSON value.
  public static @Nullable JsonNode parse(byte[] text) {
    try {
      JsonNode tree = MAPPER.readTree(text);
      return tree.isMissingNode() ? null : tree;
    } catch (IOException | NumberFormatException _) {
      return null;
    }
  }

  /// Replaces each integer beyond 64 bits, which variables cannot hold, with a string of its
  /// digits. Changes objects and arrays in place.
  public static JsonNode withinRange(JsonNode value) {
    if (value.isBigInteger()) {
      var number = value.bigIntegerValue();
      return number.signum() > 0 && number.bitLength() <= Long.SIZE
          ? value
          : TextNode.valueOf(value.asText());
    }
    if (value instanceof ObjectNode object)
      object.properties().forEach(member -> member.setValue(withinRange(member.getValue())));
    if (value instanceof ArrayNode items)
      for (int i = 0; i < items.size(); i++) items.set(i, withinRange(items.get(i)));
    return value;
  }

  /// Compact JSON in UTF-8.
  public static byte[] bytes(JsonNode tree) {
    try {
      return MAPPER.writeValueAsBytes(tree);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// As the engine takes them.
  ///
  /// @throws ConnectorException if it does not, such as for an integer beyond 64 bits
  public static JsonObject variables(ObjectNode tree) {
    try {
      return JsonObject.parse(bytes(tree));
    } catch (JsonSyntaxException | UncheckedIOException e) {
      throw new ConnectorException(
          "Expected a result that variables can hold, but: " + e.getMessage());
    }
  }

  /// Holds variables to the counts that the APIs take of any client.
  ///
  /// @throws io.skep.domain.limit.LimitExceededException if they are beyond one
  public static void checkLimits(JsonObject variables) {
    Limit.VARIABLES.check(variables.size());
    JsonLimits.check(variables.text());
    JsonLimits.checkNames(variables);
  }
}
