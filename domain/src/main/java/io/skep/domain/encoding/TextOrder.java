package io.skep.domain.encoding;

/// Orders strings by code points, which matches the order of their UTF-8 bytes.
public final class TextOrder {
  private TextOrder() {}

  /// Compares two strings. [String#compareTo] differs: it sorts supplementary code points before
  /// the characters from U+E000 to U+FFFF.
  public static int compare(String a, String b) {
    int shorter = Math.min(a.length(), b.length());
    for (int i = 0; i < shorter; i++) {
      char x = a.charAt(i);
      char y = b.charAt(i);
      if (x == y) continue;
      boolean isPair = Character.isSurrogate(x);
      if (isPair != Character.isSurrogate(y)) return isPair ? 1 : -1;
      return Character.compare(x, y);
    }
    return Integer.compare(a.length(), b.length());
  }
}
