package io.skep.cli.argument;

import io.skep.api.DurationText;
import io.skep.cli.output.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Spans of time as people type and read them.
public final class TimeSpans {
  /// Far beyond any use, and small enough that a time plus this duration fits into milliseconds.
  private static final Duration LONGEST = Duration.ofDays(10_000_000_000L);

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

  /// Reads an option of the type [Duration], which may be 0.
  public static final class Converter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration duration = read(text);
      if (duration == null) throw new TypeConversionException(advice(text));
      return duration;
    }
  }

  /// Also reads a plain number as seconds, for the options that were released that way.
  public static final class OrSeconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return text.matches("[-+]?\\d{1,15}")
          ? Duration.ofSeconds(Long.parseLong(text))
          : new Converter().convert(text);
    }
  }

  /// Reads a duration such as `30s`, `1h 30m` or `PT1H30M`; `null` if the text is none.
  public static @Nullable Duration read(String text) {
    try {
      Duration duration = DurationText.parse(text);
      return duration.compareTo(LONGEST) <= 0 ? duration : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Parses the duration of an option that must not be 0.
  ///
  /// @return milliseconds, 1 or more
  /// @throws Problem.Misuse if it is no such duration
  public static long parse(String option, String text) {
    Duration duration = read(text);
    if (duration != null && duration.toMillis() > 0) return duration.toMillis();
    throw new Problem.Misuse(
        "Invalid value for option '%s': %s"
            .formatted(option, duration == null ? advice(text) : "use a duration above 0"));
  }

  private static String advice(String text) {
    return "'%s' is not a duration. Use a number with a unit, such as 30s, 15m, 12h or 7d"
        .formatted(text);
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
