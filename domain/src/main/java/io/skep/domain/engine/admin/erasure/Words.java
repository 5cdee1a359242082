package io.skep.domain.engine.admin.erasure;

import java.util.HexFormat;

/// Finds word boundaries in plain text, JSON and URLs. In doubt, a word continues, because a wrong
/// boundary could erase another person's data.
final class Words {
  /// Between letters or digits, these continue a word, as in `ada.king@example.com` or `A-1042`.
  private static final String JOINERS = ".-_+@'’";

  private static final int ESCAPE_DIGITS = 4;

  private Words() {}

  /// Whether the characters from `start` up to `end` are not a part of a longer word or number.
  static boolean isWhole(String text, int start, int end) {
    return begins(text, start) && ends(text, end);
  }

  private static boolean begins(String text, int at) {
    if (at == 0) return true;
    char before = text.charAt(at - 1);
    boolean isSign = before == '-' && Character.isDigit(text.charAt(at));
    if (isSign || isInWordBefore(text, at)) return false;
    return JOINERS.indexOf(before) < 0 || !isInWordBefore(text, at - 1);
  }

  private static boolean ends(String text, int end) {
    if (end == text.length()) return true;
    if (isInWordAt(text, end)) return false;
    return JOINERS.indexOf(text.charAt(end)) < 0 || !isInWordAt(text, end + 1);
  }

  /// The letter of a JSON escape, such as `\n`, does not count.
  private static boolean isInWordBefore(String text, int end) {
    if (end == 0 || !isInWord(text.codePointBefore(end))) return false;
    return end == 1 || text.charAt(end - 2) != '\\' || "nrtbf".indexOf(text.charAt(end - 1)) < 0;
  }

  private static boolean isInWordAt(String text, int at) {
    if (at == text.length()) return false;
    // A percent-encoded character outside ASCII is usually a letter.
    if (text.charAt(at) == '%') return hex(text, at + 1, 2) >= 0x80;
    int escape = at;
    while (escape < text.length() && text.charAt(escape) == '\\') escape++;
    if (escape == at || !text.startsWith("u", escape)) return isInWord(text.codePointAt(at));
    int escaped = hex(text, escape + 1, ESCAPE_DIGITS);
    return escaped >= 0 && isInWord(escaped);
  }

  /// -1 if there are not that many hexadecimal digits.
  private static int hex(String text, int at, int digits) {
    if (at + digits > text.length()) return -1;
    for (int i = at; i < at + digits; i++) if (!HexFormat.isHexDigit(text.charAt(i))) return -1;
    return HexFormat.fromHexDigits(text, at, at + digits);
  }

  /// Accents, vowel signs and joining characters belong to their word.
  private static boolean isInWord(int c) {
    return switch (Character.getType(c)) {
      case Character.NON_SPACING_MARK,
          Character.COMBINING_SPACING_MARK,
          Character.ENCLOSING_MARK,
          Character.SURROGATE ->
          true;
      case Character.FORMAT -> c != 0xFEFF;
      default -> Character.isLetterOrDigit(c);
    };
  }
}
