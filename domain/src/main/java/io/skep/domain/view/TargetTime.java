package io.skep.domain.view;

import io.skep.domain.expression.ModelDescription;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How long an instance of a process should take at most, from its start to its end. An instance
/// that takes longer is late. The target time has no effect on how an instance runs.
public final class TargetTime {
  /// The `zeebe:property` of a process that states its target time.
  public static final String PROPERTY = "skep.targetTime";

  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofDays(3_650);

  private TargetTime() {}

  /// The target time of a process in milliseconds; `null` if it has no valid one.
  public static @Nullable Long of(ModelDescription file, String processId) {
    for (var property : file.properties().getOrDefault(processId, Map.of()).entrySet())
      if (property.getKey().strip().equals(PROPERTY)) return parseMs(property.getValue());
    return null;
  }

  /// Reads an ISO 8601 duration of days, hours, minutes and seconds.
  ///
  /// @return milliseconds; `null` unless the text is a duration of 1 second to 3,650 days
  public static @Nullable Long parseMs(String text) {
    try {
      Duration time = Duration.parse(text.strip());
      return time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0 ? null : time.toMillis();
    } catch (DateTimeParseException _) {
      return null;
    }
  }
}
