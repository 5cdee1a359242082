package io.skep.domain.view;

import java.util.regex.Pattern;

/// Removes instance-specific values from error messages, so that incidents with the same cause can
/// be counted together.
public final class ErrorPatterns {

  /// Of a message's first line only so many characters count.
  private static final int MOST_CHARS = 500;

  /// A number from 100 to 599 is an HTTP status after a word that introduces one, or before its
  /// reason phrase.
  private static final String STATUS =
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

  private ErrorPatterns() {}

  /// The first line that is not blank, with `#` for each number, UUID and hexadecimal id. HTTP
  /// status codes stay, because they name different causes.
  public static String of(String message) {
    String line = message.stripLeading().lines().findFirst().orElse("");
    if (line.length() > MOST_CHARS) {
      boolean isWithinPair = Character.isLowSurrogate(line.charAt(MOST_CHARS));
      line = line.substring(0, isWithinPair ? MOST_CHARS - 1 : MOST_CHARS);
    }
    return VARYING
        .matcher(line)
        .replaceAll(found -> found.group("status") == null ? "#" : "$0")
        .strip();
  }
}
