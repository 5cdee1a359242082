package io.skep.adapter.config.keys;

import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.Durations;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.engine.process.timer.TimerSchedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Locale;

/// When backups are taken: a span, or a cron expression.
final class BackupSchedules {
  private static final String NONE = "none";

  /// A backup takes some time, too.
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  private BackupSchedules() {}

  static ValueType<String> type() {
    return new ValueType<>(
        "schedule",
        "a duration of %s or more, such as 6h or P1D, a cron expression of six fields such as '0 0 3 * * *', or none"
            .formatted(Durations.show(SHORTEST)),
        text -> {
          String schedule = Blanks.strip(text);
          try {
            cycle(schedule);
          } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
          }
          return schedule;
        },
        schedule -> schedule);
  }

  /// As [TimerSchedule#cycle] takes it, empty for none.
  ///
  /// @throws IllegalArgumentException if it is a duration that is too short
  /// @throws DateTimeException if it is no schedule
  static String cycle(String schedule) {
    if (schedule.toLowerCase(Locale.ROOT).equals(NONE)) return "";
    if (isCron(schedule)) {
      TimerSchedule.cycle(0, schedule);
      return schedule;
    }
    Duration every = Durations.parse(schedule);
    if (every.compareTo(SHORTEST) < 0) throw new IllegalArgumentException();
    return "R/" + every;
  }

  /// `6 h` is none.
  private static boolean isCron(String schedule) {
    return schedule.startsWith("@") || schedule.split("\\s+").length > 5;
  }
}
