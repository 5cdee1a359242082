package io.skep.adapter.history.search;

import io.skep.domain.search.Wildcards;

/// Converts [Wildcards] patterns to SQLite's `GLOB`, which escapes with brackets instead of a
/// backslash.
final class Globs {
  /// Each `*` raises the exponent of the worst-case running time of `GLOB` by one.
  private static final int FEW_RUNS = 3;

  /// `GLOB` cannot be interrupted within a text, and its time grows with the pattern's length.
  private static final int MOST_CHARS = 100;

  private Globs() {}

  /// Whether `GLOB` is fast and correct for a pattern; other patterns use [WildcardFunction].
  /// `GLOB` ends a pattern at the character 0, and treats U+FFFD to U+FFFF as equal.
  static boolean isSimple(String pattern) {
    return pattern.length() <= MOST_CHARS
        && pattern.chars().noneMatch(c -> c == 0 || c >= 0xFFFD)
        && pattern.chars().filter(c -> c == '*').count() <= FEW_RUNS;
  }

  static String of(String pattern) {
    var glob = new StringBuilder(pattern.length() + 8);
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      boolean isEscape = c == '\\' && i + 1 < pattern.length();
      if (isEscape) c = pattern.charAt(++i);
      boolean isSpecial = c == '[' || (isEscape && (c == '*' || c == '?'));
      if (isSpecial) glob.append('[').append(c).append(']');
      else glob.append(c);
    }
    return glob.toString();
  }
}
