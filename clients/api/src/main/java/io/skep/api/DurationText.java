package io.skep.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The grammar of durations in the configuration, on the command line and in scenarios: `10s`, `1h
/// 30m`, `1.5 hours` or `PT10S`. A number without a unit is not part of it, because its meaning
/// depends on the option.
public final class DurationText {
  private static final Pattern PART =
      Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*([a-zµμ]+)\\s*", Pattern.UNICODE_CHARACTER_CLASS);
  private static final BigInteger NANOS_PER_MS = BigInteger.valueOf(1_000_000);

  private DurationText() {}

  /// Returns a duration of 0 or more, whose milliseconds fit into a `long`.
  ///
  /// @throws IllegalArgumentException if the text is no such duration
  public static Duration parse(String text) {
    String plain = text.strip().toLowerCase(Locale.ROOT);
    try {
      Duration duration = plain.startsWith("p") ? Duration.parse(plain) : sum(plain);
      if (duration.toMillis() < 0 || duration.isNegative())
        throw new IllegalArgumentException(text);
      return duration;
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Duration sum(String plain) {
    Matcher part = PART.matcher(plain);
    var nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.region(end, plain.length()).lookingAt()) {
      end = part.end();
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(nanosOf(part.group(2))));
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
}
