package io.skep.adapter.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.FuzzTarget;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.json.JsonSyntaxException;
import java.io.IOException;
import java.util.List;

/// The domain's JSON parser, held against Jackson, which the domain's own tests do not have.
final class VariablesFuzzTest extends FuzzTarget {
  private static final ObjectMapper JACKSON = new ObjectMapper();

  @Override
  protected List<byte[]> seeds() {
    return texts(
        "{}",
        "null",
        " {\"a\" : [1, -0.5e+3, true, false, null, {\"b\": {}}], \"a\": 2E-400}",
        "{'ü€😀': 'it\\'s', \"e\": \"\\ud83d\\ude00\\n\\u0000\\/\"}",
        "{\"least\":-9223372036854775808,\"most\":18446744073709551615,\"n\":{\"x\":1,\"x\":2}}");
  }

  @Override
  protected void check(byte[] input) throws IOException {
    JsonObject object;
    try {
      object = JsonObject.parse(input);
    } catch (JsonSyntaxException _) {
      return;
    }
    byte[] canonical = object.text();
    assertArrayEquals(canonical, JsonObject.parse(canonical.clone()).text());
    assertArrayEquals(canonical, new String(canonical, UTF_8).getBytes(UTF_8));
    var reader = new JsonReader(canonical);
    reader.skip();
    assertEquals(canonical.length, reader.position());
    // Jackson has a limit of its own on the digits of a number.
    if (canonical.length > 1_000) return;

    JsonNode tree = JACKSON.readTree(new String(canonical, UTF_8));
    JsonObject stored = JsonObject.ofCanonical(canonical);
    assertEquals(tree.size(), object.size());
    assertEquals(tree.size(), stored.size());
    for (int i = 0; i < object.size(); i++) {
      assertEquals(tree.get(object.name(i)), JACKSON.readTree(new String(object.value(i), UTF_8)));
      assertEquals(i, stored.indexOf(object.name(i)));
      assertTrue(stored.hasValue(i, object, i));
    }
  }
}
