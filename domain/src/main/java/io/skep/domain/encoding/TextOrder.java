package io.skep.domain.encoding;

/// The order of texts by code points, which is that of their UTF-8 bytes.
public final class TextOrder {
  private TextOrder() {}

  /// Compares two texts. [String#compareTo] puts code points beyond the first 65,536 in front of
  /// some others.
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
