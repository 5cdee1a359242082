package io.skep.cli.argument;

import io.skep.cli.output.Problem;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Spans of time as people type and read them.
public final class TimeSpans {
  private static final Pattern SPAN = Pattern.compile("([1-9]\\d{0,8})(ms|s|m|h|d)");

  /// Milliseconds by unit, falling.
  private static final Map<String, Long> UNITS = new LinkedHashMap<>();

  static {
    UNITS.put("d", 86_400_000L);
    UNITS.put("h", 3_600_000L);
    UNITS.put("m", 60_000L);
    UNITS.put("s", 1_000L);
    UNITS.put("ms", 1L);
  }

  private TimeSpans() {}

  /// Parses the time span of an option.
  ///
  /// @return milliseconds, 1 or more
  /// @throws Problem.Misuse if it is no span
  public static long parse(String option, String text) {
    Matcher span = SPAN.matcher(text);
    Long unitMs = span.matches() ? UNITS.get(span.group(2)) : null;
    if (unitMs == null)
      throw new Problem.Misuse(
          "Expected %s such as 30s, 15m, 12h or 7d, but got '%s'".formatted(option, text));
    return Long.parseLong(span.group(1)) * unitMs;
  }

  /// In its two largest units, such as `2h 30m`; below a minute such as `1.25s`.
  public static String text(long ms) {
    if (ms < 1_000) return ms + "ms";
    if (ms < 60_000) return BigDecimal.valueOf(ms, 3).stripTrailingZeros().toPlainString() + "s";
    String first = "";
    long rest = ms;
    for (Map.Entry<String, Long> unit : UNITS.entrySet()) {
      long count = rest / unit.getValue();
      rest %= unit.getValue();
      if (!first.isEmpty()) return count == 0 ? first : first + " " + count + unit.getKey();
      if (count > 0) first = count + unit.getKey();
    }
    return first;
  }
}
