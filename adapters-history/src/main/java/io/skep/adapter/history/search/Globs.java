package io.skep.adapter.history.search;

import io.skep.domain.search.Wildcards;

/// The patterns of [Wildcards] as those of SQLite's `GLOB`, which has brackets in place of the
/// backslash.
final class Globs {
  /// With each run the time that `GLOB` may take grows by a power.
  private static final int FEW_RUNS = 3;

  /// SQLite takes no longer ones.
  private static final int MOST_CHARS = 10_000;

  private Globs() {}

  /// Whether `GLOB` can be trusted with a pattern. For others there is [Fits].
  static boolean isSimple(String pattern) {
    return pattern.length() <= MOST_CHARS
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
