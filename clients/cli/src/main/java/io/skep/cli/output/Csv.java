package io.skep.cli.output;

import static java.util.regex.Matcher.quoteReplacement;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the lines of a CSV file (RFC 4180), by the rules of the console's `csv.ts`.
///
/// A cell is a [BigDecimal] or [Long], a [Boolean], an [Instant], a text, or empty for none.
///
/// @param germanZone `null` for commas, decimal points and ISO times. Otherwise the file is for a
///   German spreadsheet, with semicolons, decimal commas, and times in this zone
public record Csv(@Nullable ZoneId germanZone) {
  private static final DateTimeFormatter GERMAN_TIME =
      DateTimeFormatter.ofPattern("dd.MM.uuuu HH:mm:ss", Locale.ROOT);

  private static final Pattern FORMULA =
      Pattern.compile("[\\s\\p{Z}]*[-=+@|%\\t\\r\\n\\uFF1D\\uFF0B\\uFF0D\\uFF20]");

  /// A spreadsheet that expects the other separator ignores the quotes, and begins a new cell
  /// within the text. These patterns find the places at which that cell would be a formula.
  private static final Pattern AFTER_SEMICOLON = formulaAfter(';');

  private static final Pattern AFTER_COMMA = formulaAfter(',');

  /// A formula needs one of these characters to call a function or a program.
  private static final Pattern CALL = Pattern.compile("[(|]");

  /// Texts that a spreadsheet would convert to a number, date or truth value.
  private static final Pattern CONVERTIBLE =
      Pattern.compile(
          "(?=.*\\d)[-+\\d\\s.,:/%()$\\u20ACE]+|true|false|wahr|falsch", Pattern.CASE_INSENSITIVE);

  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n']|^\\s|\\s$");

  /// They could steer a terminal.
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

  /// Spreadsheets round numbers with more digits.
  private static final int MAX_DIGITS = 15;

  /// Beyond this many decimal places or added zeros, a number keeps its exponent.
  private static final int MAX_SCALE = 100;

  private static Pattern formulaAfter(char separator) {
    return Pattern.compile("(?<=[" + separator + "\\t\\r\\n])(?=[ \"]*+[-=+@])");
  }

  /// The first line. For a spreadsheet, a byte order mark declares UTF-8.
  public String head(List<String> names) {
    return (germanZone == null ? "" : "\uFEFF") + line(names);
  }

  /// One line, with its end.
  public String line(List<?> cells) {
    return cells.stream()
        .map(this::cell)
        .collect(Collectors.joining(germanZone == null ? "," : ";", "", "\r\n"));
  }

  private String cell(Object value) {
    return switch (value) {
      case Long number -> cell(BigDecimal.valueOf(number));
      case BigDecimal number when germanZone == null -> digits(number);
      case BigDecimal number when number.precision() > MAX_DIGITS && number.scale() <= 0 ->
          text(digits(number));
      case BigDecimal number -> digits(number).replace('.', ',');
      case Boolean flag when germanZone != null -> flag ? "WAHR" : "FALSCH";
      case Instant time when germanZone != null -> GERMAN_TIME.format(time.atZone(germanZone));
      case String text -> text(text);
      default -> value.toString();
    };
  }

  private static String digits(BigDecimal number) {
    return Math.abs((long) number.scale()) > MAX_SCALE ? number.toString() : number.toPlainString();
  }

  /// An apostrophe keeps a spreadsheet from running or converting a text.
  private String text(String text) {
    String shown =
        CONTROLS.matcher(text).replaceAll(found -> quoteReplacement(Controls.shown(found.group())));
    if (CALL.matcher(shown).find())
      shown = (germanZone == null ? AFTER_SEMICOLON : AFTER_COMMA).matcher(shown).replaceAll("'");
    boolean isAtRisk =
        FORMULA.matcher(shown).lookingAt()
            || (germanZone != null && CONVERTIBLE.matcher(shown).matches());
    String safe = isAtRisk ? "'" + shown : shown;
    return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
  }
}
