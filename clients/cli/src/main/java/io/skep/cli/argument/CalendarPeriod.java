package io.skep.cli.argument;

import io.skep.cli.output.Problem;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that selects a calendar month or quarter.
public final class CalendarPeriod {
  @Option(
      names = "--period",
      paramLabel = "NAME",
      description =
          "last-month, last-quarter, this-month or this-quarter, in the time zone of this computer")
  private @Nullable String name;

  public boolean isSet() {
    return name != null;
  }

  /// Returns `null` without the option.
  ///
  /// @throws Problem.Misuse if the name is not known
  public TimeFilter.@Nullable Period read() {
    return name == null ? null : of(name, ZonedDateTime.now(ZoneId.systemDefault()));
  }

  static TimeFilter.Period of(String name, ZonedDateTime now) {
    if (!name.matches("(last|this)-(month|quarter)"))
      throw new Problem.Misuse(
          "Invalid value for option '--period': '%s' is not a period. Use last-month, last-quarter, this-month or this-quarter"
              .formatted(name));
    int months = name.endsWith("month") ? 1 : 3;
    LocalDate today = now.toLocalDate();
    LocalDate current =
        months == 1 ? today.withDayOfMonth(1) : today.with(IsoFields.DAY_OF_QUARTER, 1);
    LocalDate first = name.startsWith("last") ? current.minusMonths(months) : current;
    return new TimeFilter.Period(
        first.atStartOfDay(now.getZone()).toInstant().toEpochMilli(),
        first.plusMonths(months).atStartOfDay(now.getZone()).toInstant().toEpochMilli());
  }
}
