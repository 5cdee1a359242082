package io.skep.domain.engine.process.timer;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Parses a cron expression, and finds its next due time. The fields are second, minute, hour, day
/// of the month, month and day of the week, as Spring 5.3 reads them. Besides `*`, `?`, lists,
/// ranges and steps there are `L` (last day of the month), `L-3`, `15W` (the weekday nearest to the
/// 15th), `LW`, `5L` (last Friday) and `MON#2` (second Monday).
final class Cron {
  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 0 1 1 *",
          "@annually", "0 0 0 1 1 *",
          "@monthly", "0 0 0 1 * *",
          "@weekly", "0 0 0 * * 0",
          "@daily", "0 0 0 * * *",
          "@midnight", "0 0 0 * * *",
          "@hourly", "0 0 * * * *");
  private static final List<String> MONTHS =
      List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<String> WEEKDAYS =
      List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN");

  /// A 29th of February on a given day of the week may be 40 years away.
  private static final int MOST_YEARS = 41;

  private final String text;

  /// One bit for each matching value.
  private final long seconds;

  private final long minutes;
  private final long hours;
  private final long months;

  private final boolean isFrequent;

  /// A date must match at least one predicate of each of these two lists.
  private final List<Predicate<LocalDate>> days = new ArrayList<>();

  private final List<Predicate<LocalDate>> weekdays = new ArrayList<>();

  /// @throws DateTimeException if the expression is invalid; the message quotes the wrong part
  Cron(String text) {
    this.text = text;
    String[] fields = MACROS.getOrDefault(text.toLowerCase(Locale.ROOT), text).split("\\s+", 0);
    if (fields.length != 6) {
      throw new DateTimeException(
          "Expected a cron expression of six fields, from seconds to days of the week, such as '0 0 9-17 * * MON-FRI', but '%s' has %s"
              .formatted(text, Integer.toString(fields.length)));
    }
    seconds = bits(fields[0], 0, 59, List.of());
    minutes = bits(fields[1], 0, 59, List.of());
    hours = bits(fields[2], 0, 23, List.of());
    isFrequent =
        fields[1].startsWith("*") || fields[2].startsWith("*") || Long.bitCount(hours) == 24;
    for (String item : fields[3].split(",", -1)) days.add(day(item));
    months = bits(fields[4], 1, 12, MONTHS);
    for (String item : fields[5].split(",", -1)) weekdays.add(weekday(item));
  }

  /// Whether it describes a frequency and not times of day. As in Debian's cron, its minutes or
  /// hours start with `*`; an expression that matches every hour counts too.
  boolean isFrequent() {
    return isFrequent;
  }

  // ---- reading

  private long bits(String field, int min, int max, List<String> names) {
    long bits = 0;
    for (String item : field.split(",", -1)) bits |= item(item, min, max, names);
    return bits;
  }

  /// `*`, `5`, `5-10`, and any of these with a step: `*/2`, `5/2`, `5-10/2`.
  @SuppressWarnings("ReferenceEquality") // the table of names is a constant
  private long item(String item, int min, int max, List<String> names) {
    int slash = item.indexOf('/');
    int step = slash < 0 ? 1 : number(item.substring(slash + 1), 1, max, List.of(), item);
    String range = slash < 0 ? item : item.substring(0, slash);
    int first = min;
    int last = max;
    if (!range.equals("*") && !range.equals("?")) {
      int dash = range.indexOf('-');
      first = number(dash < 0 ? range : range.substring(0, dash), min, max, names, item);
      if (dash >= 0) last = number(range.substring(dash + 1), min, max, names, item);
      else if (slash < 0) last = first;
      // Sunday is 7 as well, and a week may begin with it.
      if (first == 7 && names == WEEKDAYS && last < first) first = 0;
      if (first > last) throw wrong(item);
    }
    long bits = 0;
    for (int value = first; value <= last; value += step) bits |= 1L << value;
    return bits;
  }

  private int number(String digits, int min, int max, List<String> names, String item) {
    int name = names.indexOf(digits.toUpperCase(Locale.ROOT));
    if (name >= 0) return name + 1;
    if (!digits.matches("[0-9]{1,2}")) throw wrong(item);
    int number = Integer.parseInt(digits);
    if (number < min || number > max) throw wrong(item);
    return number;
  }

  private DateTimeException wrong(String item) {
    return new DateTimeException(
        "Expected a cron expression such as '0 0 9-17 * * MON-FRI', but in '%s' there is '%s'"
            .formatted(text, item));
  }

  private Predicate<LocalDate> day(String item) {
    String upper = item.toUpperCase(Locale.ROOT);
    if (upper.equals("LW")) return date -> isNearest(date, date.lengthOfMonth());
    if (upper.equals("L")) return date -> date.getDayOfMonth() == date.lengthOfMonth();
    if (upper.startsWith("L-")) {
      int before = number(upper.substring(2), 1, 30, List.of(), item);
      return date -> date.getDayOfMonth() == date.lengthOfMonth() - before;
    }
    if (upper.endsWith("W")) {
      int day = number(upper.substring(0, upper.length() - 1), 1, 31, List.of(), item);
      return date -> isNearest(date, day);
    }
    long bits = item(item, 1, 31, List.of());
    return date -> isIn(bits, date.getDayOfMonth());
  }

  /// Whether it is the weekday, Monday to Friday, that is nearest to a day of its month.
  private static boolean isNearest(LocalDate date, int day) {
    int length = date.lengthOfMonth();
    if (day > length) return false;
    int nearest =
        switch (date.withDayOfMonth(day).getDayOfWeek()) {
          case SATURDAY -> day > 1 ? day - 1 : day + 2;
          case SUNDAY -> day < length ? day + 1 : day - 2;
          default -> day;
        };
    return date.getDayOfMonth() == nearest;
  }

  private Predicate<LocalDate> weekday(String item) {
    String upper = item.toUpperCase(Locale.ROOT);
    if (upper.equals("L")) return date -> date.getDayOfWeek().getValue() == 7;
    int hash = upper.indexOf('#');
    if (hash >= 0) {
      int weekday = sundayLast(number(upper.substring(0, hash), 0, 7, WEEKDAYS, item));
      int which = number(upper.substring(hash + 1), 1, 5, List.of(), item);
      return date ->
          date.getDayOfWeek().getValue() == weekday && (date.getDayOfMonth() + 6) / 7 == which;
    }
    if (upper.endsWith("L")) {
      String name = upper.substring(0, upper.length() - 1);
      int weekday = sundayLast(number(name, 0, 7, WEEKDAYS, item));
      return date ->
          date.getDayOfWeek().getValue() == weekday
              && date.getDayOfMonth() > date.lengthOfMonth() - 7;
    }
    long bits = item(item, 0, 7, WEEKDAYS);
    long sundays = (bits & 1) << 7;
    return date -> isIn(bits | sundays, date.getDayOfWeek().getValue());
  }

  private static int sundayLast(int weekday) {
    return weekday == 0 ? 7 : weekday;
  }

  private static boolean isIn(long bits, int value) {
    return (bits >>> value & 1) != 0;
  }

  // ---- looking for the next time

  /// The first time after this one.
  ///
  /// @throws DateTimeException if there is none, as for the 30th of February
  LocalDateTime after(LocalDateTime time) {
    LocalDateTime from = time.withNano(0).plusSeconds(1);
    LocalDate date = from.toLocalDate();
    LocalTime earliest = from.toLocalTime();
    int lastYear = date.getYear() + MOST_YEARS;
    while (date.getYear() <= lastYear) {
      if (!isIn(months, date.getMonthValue())) {
        date = date.withDayOfMonth(1).plusMonths(1);
        earliest = LocalTime.MIN;
        continue;
      }
      LocalTime due = isDay(date) ? from(earliest) : null;
      if (due != null) return date.atTime(due);
      date = date.plusDays(1);
      earliest = LocalTime.MIN;
    }
    throw new DateTimeException(
        "Expected a cron expression that is due one day, but '%s' never is".formatted(text));
  }

  private boolean isDay(LocalDate date) {
    return days.stream().anyMatch(day -> day.test(date))
        && weekdays.stream().anyMatch(day -> day.test(date));
  }

  /// The first matching time of day at or after `earliest`, `null` if there is none.
  private LocalTime from(LocalTime earliest) {
    for (int hour = earliest.getHour(); hour < 24; hour++) {
      if (!isIn(hours, hour)) continue;
      boolean sameHour = hour == earliest.getHour();
      for (int minute = sameHour ? earliest.getMinute() : 0; minute < 60; minute++) {
        if (!isIn(minutes, minute)) continue;
        boolean sameMinute = sameHour && minute == earliest.getMinute();
        long left = seconds >>> (sameMinute ? earliest.getSecond() : 0);
        if (left == 0) continue;
        int second = Long.numberOfTrailingZeros(left) + (sameMinute ? earliest.getSecond() : 0);
        return LocalTime.of(hour, minute, second);
      }
    }
    return null;
  }
}
