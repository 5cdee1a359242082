package io.skep.adapter.config.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Spans of time as people write them: `10s`, `1h 30m`, `1.5 hours`, `PT10S`.
public final class Durations {
  private static final Pattern PART =
      Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*([a-zµμ]*)\\s*", Pattern.UNICODE_CHARACTER_CLASS);
  private static final BigInteger NANOS_PER_MS = BigInteger.valueOf(1_000_000);

  private Durations() {}

  /// A number without a unit counts milliseconds.
  ///
  /// @throws IllegalArgumentException if it is no duration, or one of more than 2^63 ms
  public static Duration parse(String text) {
    String plain = Blanks.strip(text).toLowerCase(Locale.ROOT);
    try {
      return plain.startsWith("p") ? Duration.parse(plain) : sum(plain);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Duration sum(String plain) {
    Matcher part = PART.matcher(plain);
    var nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.find() && part.start() == end) {
      end = part.end();
      boolean alone = part.start() == 0 && end == plain.length();
      String unit = part.group(2).isEmpty() && alone ? "ms" : part.group(2);
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(nanosOf(unit)));
    }
    if (end == 0 || end < plain.length()) throw new IllegalArgumentException();
    BigInteger[] split =
        nanos.setScale(0, RoundingMode.UNNECESSARY).toBigInteger().divideAndRemainder(NANOS_PER_MS);
    return Duration.ofMillis(split[0].longValueExact()).plusNanos(split[1].longValueExact());
  }

  private static BigDecimal nanosOf(String unit) {
    return BigDecimal.valueOf(
        switch (unit) {
          case "ns", "nano", "nanos", "nanosecond", "nanoseconds" -> 1L;
          case "us", "µs", "μs", "micro", "micros", "microsecond", "microseconds" -> 1_000L;
          case "ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds" ->
              1_000_000L;
          case "s", "sec", "secs", "second", "seconds" -> 1_000_000_000L;
          case "m", "min", "mins", "minute", "minutes" -> 60_000_000_000L;
          case "h", "hr", "hrs", "hour", "hours" -> 3_600_000_000_000L;
          case "d", "day", "days" -> 86_400_000_000_000L;
          case "w", "week", "weeks" -> 604_800_000_000_000L;
          default -> throw new IllegalArgumentException();
        });
  }

  /// In the largest unit that leaves no rest, milliseconds if it is not shorter than one.
  public static String show(Duration duration) {
    long ms = duration.toMillis();
    if (!Duration.ofMillis(ms).equals(duration)) return duration.toString();
    if (ms == 0) return "0s";
    if (ms % 86_400_000 == 0) return ms / 86_400_000 + "d";
    if (ms % 3_600_000 == 0) return ms / 3_600_000 + "h";
    if (ms % 60_000 == 0) return ms / 60_000 + "m";
    if (ms % 1_000 == 0) return ms / 1_000 + "s";
    return ms + "ms";
  }
}
