package io.skep.adapter.config.value;

import io.skep.api.DurationText;
import java.time.Duration;
import java.util.regex.Pattern;

/// Spans of time as people write them: `10s`, `1h 30m`, `1.5 hours`, `PT10S`.
public final class Durations {
  private static final Pattern NUMBER =
      Pattern.compile("\\d+(\\.\\d+)?", Pattern.UNICODE_CHARACTER_CLASS);

  private Durations() {}

  /// A number without a unit counts milliseconds.
  ///
  /// @throws IllegalArgumentException if it is no duration, or one of more than 2^63 ms
  public static Duration parse(String text) {
    String plain = Blanks.strip(text);
    return DurationText.parse(NUMBER.matcher(plain).matches() ? plain + "ms" : plain);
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
