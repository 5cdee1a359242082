package io.skep.domain.search;

import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;

/// The texts under which one number can be stored.
///
/// Variables are stored and indexed as canonical JSON, in which a number is either an integer or
/// the shortest decimal of a 64-bit float. A value therefore has only a few texts. A search for all
/// of them compares by value, and still uses the indexes of every release.
public final class NumberTexts {
  private NumberTexts() {}

  /// A JSON text, followed by the other canonical texts of its value if it is a number: `356` gives
  /// `356` and `356.0`.
  public static List<String> of(String json) {
    if (!JsonMembers.isNumber(json)) return List.of(json);
    BigDecimal value = new BigDecimal(json).stripTrailingZeros();
    var texts = new LinkedHashSet<>(List.of(json));
    if (value.scale() <= 0) texts.add(value.toPlainString());
    double nearest = value.doubleValue();
    if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(value) == 0)
      texts.add(Double.toString(nearest));
    if (value.signum() == 0) texts.add("-0.0");
    return List.copyOf(texts);
  }

  /// One text for all numbers with the same value. Any other JSON text is returned as it is.
  public static String normalized(String json) {
    return JsonMembers.isNumber(json) ? new BigDecimal(json).stripTrailingZeros().toString() : json;
  }
}
