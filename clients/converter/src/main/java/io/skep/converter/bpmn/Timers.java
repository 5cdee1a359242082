package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Timers: ISO 8601, the cron expressions of Quartz, and expressions.
final class Timers {
  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:T(\\d\\d)(:\\d\\d)?(:\\d\\d(?:\\.\\d+)?)?)?(?:(Z)|([-+]\\d\\d):?(\\d\\d)?)?");
  private static final Pattern DURATION =
      Pattern.compile("P((?:\\d+Y)?(?:\\d+M)?)(?:(\\d{1,8})W)?(.*)");
  private static final Pattern REPEATED = Pattern.compile("R(?:[1-9]\\d*)?/(P[^/]+)");
  private static final Pattern WEEKDAY = Pattern.compile("(?<![/#\\d])[1-7](?!\\d)");
  private static final Pattern SINGLE_DATE =
      Pattern.compile(
          "(\\d\\d?)\\s+(\\d\\d?)\\s+(\\d\\d?)\\s+(\\d\\d?)\\s+(\\w{1,3})\\s+[?*]\\s+(\\d{4})");
  private static final Pattern EVERY_YEAR = Pattern.compile("\\?|\\*|(\\*|\\d{4})/1|\\d{4}-\\d{4}");
  private static final List<String> MONTHS =
      List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<String> WEEKDAYS =
      List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  private final Expressions expressions;
  private final Report report;

  Timers(Expressions expressions, Report report) {
    this.expressions = expressions;
    this.report = report;
  }

  void convert(Element event, Element definition) {
    boolean startsProcess = event.is("startEvent") && Model.parentOf(event).is("process");
    boolean repeats =
        startsProcess
            || event.get("cancelActivity").equals("false")
            || event.get("isInterrupting").equals("false");
    List<Element> times =
        definition.children().stream().filter(each -> each.name().startsWith("time")).toList();
    // Some modelers write all three.
    times.stream().filter(time -> time.text().isEmpty()).forEach(Element::remove);
    for (Element time : times) {
      String source = time.text();
      if (source.isEmpty()) continue;
      if (JuelParser.hasExpression(source)) expression(time, repeats);
      else if (time.is("timeDate")) time.setText(date(time, source));
      else if (time.is("timeCycle")) cycle(time, repeats);
      else if (startsProcess) once(time, duration(time, source));
      else time.setText(duration(time, source));
    }
  }

  /// A date and time with its offset. What is none stays as it is, and is refused.
  String date(Element at, String source) {
    Matcher date = DATE.matcher(source);
    if (!date.matches()) return source;
    String offset = date.group(6) == null ? "Z" : date.group(6) + ":" + or(date.group(7), "00");
    if (date.group(5) == null && date.group(6) == null) {
      report.review(
          at,
          "The date %s was in the server's time zone, and is now in UTC."
              .formatted(Report.quote(source)),
          "Replace its Z by an offset such as +01:00 if the server had another zone.");
    }
    return date.group(1)
        + "T"
        + or(date.group(2), "00")
        + or(date.group(3), ":00")
        + or(date.group(4), ":00")
        + offset;
  }

  /// FEEL for the date that an expression gives. Camunda 7 takes texts without a time, without an
  /// offset, and with one that has no colon.
  String date(Element at, Feel value) {
    if (value.type().isDate()) return value.text();
    report.reviewOnce(
        at,
        "A date that an expression returns as a string without an offset was in the server's time zone, and is now in UTC.",
        "If the server had another zone, add an offset to such strings, as in 2027-01-31T09:00:00+01:00.");
    String text = value.within(Feel.Binding.ATOM);
    String withTime = "replace(%s, \"^([0-9-]{10})$\", \"$1T00:00\")".formatted(text);
    String withOffset = "replace(%s, \"(T[0-9:.]+)$\", \"$1Z\")".formatted(withTime);
    String withColon =
        "replace(%s, \"([-+][0-9]{2})([0-9]{2})$\", \"$1:$2\")".formatted(withOffset);
    return "if %1$s instance of string then %2$s else %1$s".formatted(text, withColon);
  }

  /// FEEL keeps months and days in different kinds of durations, and has no weeks.
  static String asFeel(String duration) {
    Matcher parts = DURATION.matcher(duration);
    var terms = new ArrayList<String>();
    if (parts.matches()) {
      if (!parts.group(1).isEmpty()) terms.add("P" + parts.group(1));
      if (parts.group(2) != null) terms.add("P" + 7 * Integer.parseInt(parts.group(2)) + "D");
      if (!parts.group(3).isEmpty()) terms.add("P" + parts.group(3));
    }
    if (terms.isEmpty()) terms.add(duration);
    return String.join(
        " + ", terms.stream().map(term -> "duration(" + Feel.quote(term) + ")").toList());
  }

  private void expression(Element time, boolean repeats) {
    String source = time.text();
    Feel value = expressions.feel(time, source);
    String feel = value.text();
    if (time.is("timeCycle") && !repeats) {
      time.rename("timeDuration");
      feel = "substring after(%s, \"/\")".formatted(feel);
      report.review(
          time,
          "The event occurs once, so its cycle %s is now the duration after the slash."
              .formatted(Report.quote(source)),
          "Check that the cycle is like R3/PT1H, and not a cron expression.");
    } else if (time.is("timeCycle")) {
      report.review(
          time,
          "If %s gives a cron expression, its weekdays count from 0 or 7 for Sunday now, it has no year, and its times are in UTC."
              .formatted(Report.quote(source)),
          "Check the values that occur.");
    } else if (time.is("timeDate")) {
      feel = date(time, value);
    }
    time.setText("=" + feel);
  }

  /// Camunda 7 accepts a cycle as a duration, but repeats only a `timeCycle`.
  private String duration(Element time, String source) {
    Matcher cycle = REPEATED.matcher(source);
    if (!cycle.matches()) return source;
    report.review(
        time,
        "The duration %s is written as a cycle, but Camunda 7 fired it only once. So does Skep, after %s."
            .formatted(Report.quote(source), cycle.group(1)),
        "If the timer should repeat, change its type to a cycle.");
    return cycle.group(1);
  }

  /// The interval of a cycle is at least a millisecond.
  private static void once(Element time, String duration) {
    time.rename("timeCycle");
    time.setText("R1/" + (duration.matches("PT?(0+[YMWDHS]T?)+") ? "PT0.001S" : duration));
  }

  private void cycle(Element time, boolean repeats) {
    String source = time.text();
    if (!source.startsWith("R")) {
      if (convertSingleDate(time, source)) return;
      time.setText(cron(time, source));
      if (!repeats)
        unsupported(time, source, "the event occurs once, and does not accept a cron expression");
      return;
    }
    String[] parts = source.split("/", -1);
    if (parts.length < 2 || parts.length > 3 || !parts[parts.length - 1].startsWith("P")) {
      unsupported(time, source, "a cycle cannot have an end date");
    } else if (repeats) {
      if (parts.length == 3) parts[1] = date(time, parts[1]);
      time.setText(String.join("/", parts));
    } else if (parts.length == 2) {
      time.rename("timeDuration");
      time.setText(parts[1]);
    } else {
      unsupported(
          time, source, "the event occurs once, and does not accept a cycle with a start date");
    }
  }

  private void unsupported(Element time, String source, String reason) {
    Element event = Model.parentOf(Model.parentOf(time));
    if (event.is("startEvent") && Model.parentOf(event).is("process")) {
      report.error(
          time,
          "The cycle %s is not supported: %s.".formatted(Report.quote(source), reason),
          "Write one like R5/2027-01-31T09:00:00Z/P1D, or a cron expression of six fields.");
      return;
    }
    time.rename("timeDate");
    time.setText("=" + expressions.failing(time, source, reason).text());
  }

  /// A cron expression that names its year and occurs once, such as `0 0 12 31 1 ? 2030`.
  private boolean convertSingleDate(Element time, String source) {
    Matcher cron = SINGLE_DATE.matcher(source.toUpperCase(Locale.ROOT));
    if (!cron.matches()) return false;
    String month = cron.group(5);
    LocalDateTime date;
    try {
      date =
          LocalDateTime.of(
              Integer.parseInt(cron.group(6)),
              MONTHS.contains(month) ? MONTHS.indexOf(month) + 1 : Integer.parseInt(month),
              Integer.parseInt(cron.group(4)),
              Integer.parseInt(cron.group(3)),
              Integer.parseInt(cron.group(2)),
              Integer.parseInt(cron.group(1)));
    } catch (DateTimeException | NumberFormatException _) {
      return false;
    }
    time.rename("timeDate");
    time.setText(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(date) + "Z");
    report.review(
        time,
        "The cron expression %s occurs once, and is now the date %s. A date in the past fires immediately."
            .formatted(Report.quote(source), time.text()),
        "Remove the timer if its date has passed. Replace the Z by an offset if the server was not in UTC.");
    return true;
  }

  /// Quartz counts weekdays from 1 for Sunday, and may name years.
  private String cron(Element time, String source) {
    var fields = new ArrayList<>(List.of(source.split("\\s+")));
    if (fields.size() == 7 && EVERY_YEAR.matcher(fields.getLast()).matches()) {
      String years = fields.removeLast();
      if (years.length() > "*/1".length())
        report.review(
            time,
            "The cron expression %s is no longer limited to the years %s."
                .formatted(Report.quote(source), years),
            "Deploy the process only in those years.");
    }
    if (fields.size() != 6) {
      report.error(
          time,
          "The cycle %s is not a cron expression of six fields; years are not supported, except as a range or for a single date."
              .formatted(Report.quote(source)),
          "Leave the year out, or use a date.");
      return source;
    }
    String days = fields.get(5).equals("L") ? "7" : fields.get(5).replaceFirst("^\\*/", "1/");
    if (days.contains("/")) {
      report.review(
          time,
          "Steps through the weekdays, as in %s, begin and end on other days here."
              .formatted(Report.quote(source)),
          "List the days by their names.");
    }
    fields.set(
        5,
        WEEKDAY.matcher(days).replaceAll(day -> WEEKDAYS.get(Integer.parseInt(day.group()) - 1)));
    if (!fields.get(2).equals("*") || !(fields.get(3) + fields.get(4) + days).matches("[*?]+")) {
      report.review(
          time,
          "The cron expression %s was in the server's time zone, and is now in UTC."
              .formatted(Report.quote(source)),
          "Append a zone such as [Europe/Berlin] if the server had another one.");
    }
    return String.join(" ", fields);
  }

  private static String or(@Nullable String part, String otherwise) {
    return part == null ? otherwise : part;
  }
}
