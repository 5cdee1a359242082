package io.skep.adapter.bpmn.feel.juel;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValDate;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValLocalDateTime;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.Nullable;

/// Java's dates within `juel()`. A variable holds a date as an ISO 8601 string.
final class JuelDates {
  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d(T\\d\\d:\\d\\d(?::\\d\\d(\\.\\d{1,9})?)?)?)(Z|[-+]\\d\\d:?\\d\\d)?(\\[[\\w/+-]{1,60}])?");

  private JuelDates() {}

  static boolean isDate(Val value) {
    return value instanceof ValDateTime
        || value instanceof ValLocalDateTime
        || value instanceof ValDate;
  }

  /// The date that a value is or spells, or null.
  static @Nullable Val parse(Val value) {
    if (!(value instanceof ValString text)) return isDate(value) ? value : null;
    Matcher iso = ISO.matcher(text.value());
    if (!iso.matches()) return null;
    try {
      if (iso.group(2) == null) return new ValDate(LocalDate.parse(text.value()));
      var local = LocalDateTime.parse(iso.group(1));
      return iso.group(4) == null
          ? new ValLocalDateTime(local)
          : new ValDateTime(local.atZone(ZoneOffset.of(iso.group(4))));
    } catch (DateTimeException _) {
      return null;
    }
  }

  static Val toDate(Val value) {
    Val date = parse(value);
    if (date == null) throw JuelFailure.expected("a date in ISO 8601", value);
    return date;
  }

  /// A date without an offset is in UTC.
  static ZonedDateTime toZoned(Val value) {
    return switch (toDate(value)) {
      case ValDate date -> date.value().atStartOfDay(ZoneOffset.UTC);
      case ValLocalDateTime local -> local.value().atZone(ZoneOffset.UTC);
      case Val zoned -> ((ValDateTime) zoned).value();
    };
  }

  /// Whether JUEL would have had two dates here, and not two strings.
  static boolean areDates(Val x, Val y) {
    return isDate(x)
        || isDate(y)
        || (parse(x) instanceof ValDateTime && parse(y) instanceof ValDateTime);
  }

  static int compare(Val x, Val y) {
    return toZoned(x).toInstant().compareTo(toZoned(y).toInstant());
  }

  /// A property of `java.util.Date`, of `java.time` or of Joda-Time, or null if the value is not a
  /// date or has no such property.
  static @Nullable Val property(Val value, String name) {
    if (parse(value) == null) return null;
    ZonedDateTime date = toZoned(value);
    boolean isUtilDate = isUtilDate(value);
    // Only Camunda's dateTime() yields a Joda value, and only Joda numbers its weekdays.
    if (name.equals("dayOfWeek") && !(value instanceof ValDateTime))
      return new ValString(date.getDayOfWeek().name());
    if (name.equals("month") && !isUtilDate) return new ValString(date.getMonth().name());
    Number number =
        switch (name) {
          case "time", "millis" -> date.toInstant().toEpochMilli();
          case "epochSecond" -> date.toEpochSecond();
          case "year" -> date.getYear() - (isUtilDate ? 1900 : 0);
          case "month" -> date.getMonthValue() - 1;
          case "monthValue", "monthOfYear" -> date.getMonthValue();
          case "weekOfWeekyear" -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
          case "dayOfYear" -> date.getDayOfYear();
          case "date", "dayOfMonth" -> date.getDayOfMonth();
          case "dayOfWeek" -> date.getDayOfWeek().getValue();
          case "day" -> date.getDayOfWeek().getValue() % 7;
          case "hour", "hours", "hourOfDay" -> date.getHour();
          case "minute", "minutes", "minuteOfHour" -> date.getMinute();
          case "minuteOfDay" -> date.getHour() * 60 + date.getMinute();
          case "second", "seconds", "secondOfMinute" -> date.getSecond();
          default -> null;
        };
    return number == null ? null : JuelNumbers.of(number.longValue());
  }

  /// A `java.util.Date` is written with milliseconds and an offset, and without a zone.
  private static boolean isUtilDate(Val value) {
    if (!(value instanceof ValString text)) return false;
    Matcher iso = ISO.matcher(text.value());
    return iso.matches()
        && iso.group(3) != null
        && iso.group(3).length() == ".000".length()
        && iso.group(4) != null
        && iso.group(5) == null;
  }
}
