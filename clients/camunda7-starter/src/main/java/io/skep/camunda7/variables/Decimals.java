package io.skep.camunda7.variables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keeps decimals exact, although Skep stores the nearest `double`, which expressions then use.
///
/// The hint is the scale. If the first 15 digits do not give the value, the difference in units of
/// the last place follows, and a checksum of the `double` that it belongs to: `SCALE,REST,CHECK`.
final class Decimals {
  private static final MathContext SAFE_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);
  private static final int MAX_SCALE = 9_999;
  private static final int MAX_JSON_DIGITS = 100;
  private static final Pattern HINT =
      Pattern.compile("(-?\\d{1,4})(?:,(-?\\d{1,11000}),(\\d{1,5}))?");

  private Decimals() {}

  /// Adds the hints for the decimals in a value, and returns it as Skep accepts it. Modifies it.
  ///
  /// @throws IllegalArgumentException if a number is outside the range of `double`
  static JsonNode describe(JsonNode json, Hints hints) {
    return replaceNumbers(json, hints, Decimals::describeNumber);
  }

  /// Returns the value with its exact decimals, without modifying it.
  static JsonNode restore(JsonNode json, Hints hints) {
    if (hints.isEmpty() && json.findValue(Hints.PROPERTY) == null) return json;
    return replaceNumbers(json.deepCopy(), hints, Decimals::restoreNumber);
  }

  private static JsonNode replaceNumbers(
      JsonNode json, Hints hints, BiFunction<JsonNode, Hints, JsonNode> replacement) {
    if (json instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++)
        array.set(i, replaceNumbers(array.get(i), hints.at(i), replacement));
    } else if (json instanceof ObjectNode object) {
      boolean hasOwnHints = object.has(ObjectMappers.CLASS);
      Hints own = hasOwnHints ? Hints.in(object) : hints;
      for (Map.Entry<String, JsonNode> each : object.properties())
        each.setValue(replaceNumbers(each.getValue(), own.at(each.getKey()), replacement));
      if (hasOwnHints) own.storeIn(object);
    }
    return json.isNumber() ? replacement.apply(json, hints) : json;
  }

  private static JsonNode describeNumber(JsonNode json, Hints hints) {
    if (!json.isBigDecimal() && !json.isBigInteger()) return json;
    BigDecimal exact = json.decimalValue();
    if (exact.scale() == 0 && exact.unscaledValue().bitLength() < Long.SIZE) return json;
    double stored = nearest(exact);
    if (Double.isInfinite(stored) || Math.abs((long) exact.scale()) > MAX_SCALE)
      throw new IllegalArgumentException(
          "it has a number beyond 1E+308, or with a scale beyond 9999. Store it as a string");
    BigInteger rest = exact.subtract(approximation(stored, exact.scale())).unscaledValue();
    hints.put(
        Hints.Kind.DIGITS,
        exact.scale() + (rest.signum() == 0 ? "" : "," + rest + "," + check(stored)));
    // Skep rejects whole numbers beyond 64 bits, and JSON parsers limit the digits.
    return exact.scale() == 0 || exact.precision() > MAX_JSON_DIGITS
        ? DoubleNode.valueOf(stored)
        : json;
  }

  /// Leaves a number as it is if another client has replaced it with one that the hint does not
  /// fit.
  private static JsonNode restoreNumber(JsonNode json, Hints hints) {
    String text = hints.get(Hints.Kind.DIGITS);
    Matcher hint = HINT.matcher(text == null ? "" : text);
    double stored = Double.parseDouble(json.asText());
    if (!hint.matches() || !Double.isFinite(stored)) return json;
    int scale = Integer.parseInt(hint.group(1));
    BigDecimal exact = approximation(stored, scale);
    if (hint.group(2) != null) {
      if (Integer.parseInt(hint.group(3)) != check(stored)) return json;
      exact = exact.add(new BigDecimal(new BigInteger(hint.group(2)), scale));
    } else if (json.isIntegralNumber() && exact.compareTo(json.decimalValue()) != 0) return json;
    return nearest(exact) == stored ? DecimalNode.valueOf(exact) : json;
  }

  private static double nearest(BigDecimal value) {
    return Double.parseDouble(value.toString());
  }

  /// Does not use `Double.toString`, whose result differs between versions of Java.
  private static BigDecimal approximation(double stored, int scale) {
    return new BigDecimal(stored).round(SAFE_DIGITS).setScale(scale, RoundingMode.HALF_EVEN);
  }

  private static int check(double stored) {
    return Math.floorMod(Double.doubleToLongBits(stored + 0.0), 65_521);
  }
}
