package io.skep.domain.view;

import io.skep.domain.engine.process.incident.Incidents;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes instance-specific values from error messages, so that incidents with the same cause can
/// be counted together.
public final class ErrorPatterns {

  /// Of a message's first line only so many characters count.
  private static final int MOST_CHARS = 500;

  /// More is read for a cause, so that the lengths of its values do not move the end of its
  /// pattern.
  private static final int MOST_CHARS_READ = 2_000;

  /// A number from 100 to 599 is an HTTP status after a word that introduces one, or before its
  /// reason phrase.
  static final String STATUS =
      "(?i:\\b(?:http(?:/\\d(?:\\.\\d)?)?(?: error| code)?|status(?:[ _-]?code)?|(?:response|error)[ _-]?code|with code)"
          + "\\W{0,3}[1-5]\\d\\d\\b(?![.,]\\d)"
          + "|\\b[45]\\d\\d[ :(-]{1,3}(?:bad (?:request|gateway)|unauthorized|forbidden|method not allowed"
          + "|too many requests|internal server error|service unavailable|(?:gateway|request) time-?out"
          + "|unprocessable|(?-i:Not Found|Conflict|Client Error|Server Error)))";

  private static final Pattern VARYING =
      Pattern.compile(
          "(?<status>"
              + STATUS
              + ")|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"
              + "|\\b(?=\\p{XDigit}*\\d)\\p{XDigit}{8,}\\b(?![.,]\\d)"
              + "|\\d++(?:[.,]\\d++)*+");

  /// A cause has at most this many distinct warnings, from the first [#MOST_WARNINGS_READ].
  private static final int MOST_WARNINGS = 5;

  private static final int MOST_WARNINGS_READ = 50;

  /// These come from the model, so their numbers distinguish causes.
  static final Pattern OF_MODEL =
      Pattern.compile("(?:expression|with name|entry found with key|function) '[^']*+'");

  /// A value that a warning quotes, which may be cut, and the members that it lists. Numbers,
  /// booleans and null do not match.
  private static final Pattern QUOTED_VALUE =
      Pattern.compile(
          "(?<model>"
              + OF_MODEL.pattern()
              + ")|'(?<start>[\"\\[{]).*?(?:[\"\\]}]'|$)"
              + "|(?<bare>(?<= )'(?!(?:null|true|false|-?[\\d.]++)').*?(?:'(?!\\w)|$))"
              + "|\\. Available (?:keys|properties):.*");

  private ErrorPatterns() {}

  /// The pattern by which incidents are grouped: the innermost cause of a chain of errors, or the
  /// problem of an evaluation with its warnings on further lines. Numbers and IDs become `#`, and
  /// other values `…`. It is computed when incidents are read, and never stored.
  public static String causeOf(String message) {
    int at = message.indexOf(Incidents.WARNINGS);
    if (at < 0) {
      // The engine's own messages quote types and the IDs of processes, decisions and forms.
      boolean keepsQuotes = message.startsWith("Expected ");
      return InnermostCause.linesOf(message).stream()
          .map(line -> cut(VaryingParts.replace(cut(line, MOST_CHARS_READ), keepsQuotes)))
          .collect(Collectors.joining("\n"));
    }
    Stream<String> warnings =
        message
            .substring(at + Incidents.WARNINGS.length())
            .lines()
            // Any other line continues a quoted value.
            .filter(line -> line.startsWith("["))
            .limit(MOST_WARNINGS_READ)
            .map(line -> patternOf(withoutValues(line)))
            .distinct()
            .limit(MOST_WARNINGS);
    String problem = cut(message.substring(0, at)).replaceAll("\\s+", " ");
    return Stream.concat(Stream.of(patternOf(problem)), warnings).collect(Collectors.joining("\n"));
  }

  /// Keeps the types of the values, which is what a warning is about.
  private static String withoutValues(String warning) {
    return QUOTED_VALUE
        .matcher(warning)
        .replaceAll(
            found ->
                switch (found.group("start")) {
                  case null ->
                      found.group("model") != null
                          ? "$0"
                          : found.group("bare") != null ? "'…'" : "";
                  case "[" -> "'[…]'";
                  case "{" -> "'{…}'";
                  default -> "'\"…\"'";
                });
  }

  private static String patternOf(String line) {
    String text = cut(line.strip());
    var pattern = new StringBuilder();
    int from = 0;
    for (Matcher kept = OF_MODEL.matcher(text); kept.find(); from = kept.end())
      pattern.append(withoutNumbers(text.substring(from, kept.start()))).append(kept.group());
    return pattern.append(withoutNumbers(text.substring(from))).toString();
  }

  /// The first line that is not blank, with `#` for each number, UUID and hexadecimal id. HTTP
  /// status codes stay, because they name different causes.
  public static String of(String message) {
    String line = message.stripLeading().lines().findFirst().orElse("");
    return withoutNumbers(cut(line)).strip();
  }

  private static String cut(String line) {
    return cut(line, MOST_CHARS);
  }

  private static String cut(String line, int chars) {
    if (line.length() <= chars) return line;
    boolean isWithinPair = Character.isLowSurrogate(line.charAt(chars));
    return line.substring(0, isWithinPair ? chars - 1 : chars);
  }

  private static String withoutNumbers(String text) {
    return VARYING.matcher(text).replaceAll(found -> found.group("status") == null ? "#" : "$0");
  }
}
