package io.skep.cli.task;

import io.skep.cli.argument.TimeArguments;
import io.skep.cli.output.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// The times of tasks, as people type them. Unlike other [TimeArguments] they lie ahead.
final class TaskTime {
  static final String FORMS =
      "2026-03-01 (end of day), 2026-03-01T09:30, now, or an offset such as 4h or 2d";

  private TaskTime() {}

  /// The time as the API takes it. One without an offset is in UTC, as all that is printed.
  ///
  /// @throws Problem.Misuse if it is none
  static String read(String option, String text) {
    try {
      return time(option, text).truncatedTo(ChronoUnit.SECONDS).toString();
    } catch (Problem.Misuse _) {
      throw new Problem.Misuse(
          "Invalid value for option '%s': '%s' is not a time. Use %s"
              .formatted(option, text, FORMS));
    }
  }

  private static Instant time(String option, String text) {
    Instant time = TimeArguments.future(option, text, Instant.now());
    boolean isDate = text.contains("-") && !text.contains(":");
    return isDate ? time.plus(Duration.ofDays(1)).minusSeconds(1) : time;
  }
}
