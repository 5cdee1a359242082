package io.skep.analysis.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Compares variables with their expected values. The order of an object's members and the notation
/// of a number do not matter.
final class JsonDifferences {
  private static final int MAX_DIFFERENCES = 10;
  private static final int MAX_SHOWN_CHARACTERS = 200;

  private final List<String> found = new ArrayList<>();

  private JsonDifferences() {}

  /// Returns a line for each difference, such as `order.total: expected 3, but was 4`.
  ///
  /// @param actual gives a variable's value, or `null` if it is not set
  static List<String> of(JsonObject expected, Function<String, byte @Nullable []> actual) {
    var differences = new JsonDifferences();
    for (int i = 0; i < expected.size(); i++) {
      byte[] value = actual.apply(expected.name(i));
      if (value != null || !Arrays.equals(expected.value(i), Json.nullValue()))
        differences.compare(expected.name(i), expected.value(i), value);
    }
    List<String> found = differences.found;
    if (found.size() <= MAX_DIFFERENCES) return found;
    var first = new ArrayList<>(found.subList(0, MAX_DIFFERENCES));
    first.add("and %d more".formatted(found.size() - MAX_DIFFERENCES));
    return first;
  }

  static List<String> of(JsonObject expected, JsonObject actual) {
    return of(expected, name -> member(actual, name));
  }

  private static byte @Nullable [] member(JsonObject object, String name) {
    int index = object.indexOf(name);
    return index < 0 ? null : object.value(index);
  }

  private void compare(String path, byte[] expected, byte @Nullable [] actual) {
    if (actual == null)
      found.add("%s: expected %s, but it is not set".formatted(path, shown(expected)));
    else if (Arrays.equals(expected, actual) || areEqualNumbers(expected, actual)) return;
    else if (expected[0] == '{' && actual[0] == '{')
      compareObjects(path, JsonObject.ofCanonical(expected), JsonObject.ofCanonical(actual));
    else if (expected[0] == '[' && actual[0] == '[') compareLists(path, expected, actual);
    else found.add("%s: expected %s, but was %s".formatted(path, shown(expected), shown(actual)));
  }

  private void compareObjects(String path, JsonObject expected, JsonObject actual) {
    for (int i = 0; i < expected.size(); i++)
      compare(path + "." + expected.name(i), expected.value(i), member(actual, expected.name(i)));
    for (int i = 0; i < actual.size(); i++)
      if (expected.indexOf(actual.name(i)) < 0)
        found.add(
            "%s.%s: not expected, but was %s"
                .formatted(path, actual.name(i), shown(actual.value(i))));
  }

  private void compareLists(String path, byte[] expected, byte[] actual) {
    int size = JsonArray.size(expected);
    if (size != JsonArray.size(actual)) {
      found.add(
          "%s: expected %s, but was %s (length %d instead of %d)"
              .formatted(path, shown(expected), shown(actual), JsonArray.size(actual), size));
      return;
    }
    int expectedAt = 0;
    int actualAt = 0;
    // FEEL counts items from 1.
    for (int item = 1; item <= size; item++) {
      byte[] expectedItem = JsonArray.next(expected, expectedAt);
      byte[] actualItem = JsonArray.next(actual, actualAt);
      compare(path + "[" + item + "]", expectedItem, actualItem);
      expectedAt += expectedItem.length + 1;
      actualAt += actualItem.length + 1;
    }
  }

  private static boolean areEqualNumbers(byte[] expected, byte[] actual) {
    if (!isNumber(expected) || !isNumber(actual)) return false;
    try {
      return number(expected).compareTo(number(actual)) == 0;
    } catch (NumberFormatException _) {
      // The exponent is too large, and the texts differ.
      return false;
    }
  }

  private static boolean isNumber(byte[] value) {
    return value[0] == '-' || (value[0] >= '0' && value[0] <= '9');
  }

  private static BigDecimal number(byte[] value) {
    return new BigDecimal(new String(value, UTF_8));
  }

  private static String shown(byte[] value) {
    String text = new String(value, UTF_8);
    if (text.codePointCount(0, text.length()) <= MAX_SHOWN_CHARACTERS) return text;
    return text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN_CHARACTERS)) + "...";
  }
}
