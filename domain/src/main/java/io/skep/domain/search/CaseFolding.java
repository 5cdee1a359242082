package io.skep.domain.search;

/// Defines what it means for a search to ignore case: texts are equal if their folded forms are.
///
/// Each code point is folded alone and without a locale, as [String#equalsIgnoreCase] does it. So
/// `müller` equals `MÜLLER`, but not `Muller`, and `ß` does not equal `SS`.
public final class CaseFolding {
  private CaseFolding() {}

  /// The folded form of a text, which has as many code points.
  public static String fold(String text) {
    var folded = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); ) {
      int point = text.codePointAt(at);
      folded.appendCodePoint(fold(point));
      at += Character.charCount(point);
    }
    return folded.toString();
  }

  /// The folded form of a code point. Folding it again does not change it.
  public static int fold(int point) {
    if (point < 0x80) return point >= 'A' && point <= 'Z' ? point + ('a' - 'A') : point;
    // Some letters have two lower-case forms, such as the Greek sigma.
    return Character.toLowerCase(Character.toUpperCase(point));
  }
}
