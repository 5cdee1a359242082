package io.skep.cli.argument;

import io.skep.cli.output.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Spans of time as people type and read them.
public final class TimeSpans {
  private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");
  private static final Pattern PARTS = Pattern.compile("(" + PART.pattern() + "){1,5}");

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

  /// Reads a duration such as `30s`, `1h30m` or `PT1H30M`; `null` if the text is none.
  public static @Nullable Duration read(String text) {
    if (PARTS.matcher(text).matches())
      return Duration.ofMillis(
          PART.matcher(text)
              .results()
              .mapToLong(
                  part -> Long.parseLong(part.group(1)) * UNITS.getOrDefault(part.group(2), 0L))
              .sum());
    try {
      return text.matches("P(\\d{1,9}D)?(T([\\d.]{1,9}[HMS])+)?") ? Duration.parse(text) : null;
    } catch (DateTimeParseException _) {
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
