package io.skep.domain.search;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Classifies how similar two names are, to suggest the intended name for a mistyped one. The
/// constants are ordered from the smallest difference to the largest.
public enum Likeness {
  SAME,
  /// In white space or invisible characters alone.
  BLANKS,
  /// In upper and lower case, perhaps in blanks as well.
  CASE,
  /// In a few characters: one in four, three at most.
  SPELLING,
  OTHER;

  /// Longer names are not compared character by character.
  private static final int MOST_CHARS = 64;

  /// The same in both directions.
  public static Likeness of(String a, String b) {
    if (a.equals(b)) return SAME;
    if (withoutBlanks(a).equals(withoutBlanks(b))) return BLANKS;
    String plainA = plain(a);
    String plainB = plain(b);
    if (plainA.equals(plainB)) return CASE;
    int longer = Math.max(plainA.length(), plainB.length());
    int allowed = Math.min(3, longer / 4);
    if (longer > MOST_CHARS || Math.abs(plainA.length() - plainB.length()) > allowed) return OTHER;
    return distance(plainA, plainB) <= allowed ? SPELLING : OTHER;
  }

  /// Returns a rank that grows with the difference, to choose the nearest name; 0 for equal names.
  public static int rank(String a, String b) {
    int step =
        switch (of(a, b)) {
          case SAME -> 0;
          case BLANKS -> 1;
          case CASE -> 2;
          case SPELLING -> 3;
          case OTHER -> 4;
        };
    return step * (MOST_CHARS + 1) + distance(beginning(a), beginning(b));
  }

  /// Returns the nearest of some names that is not [#OTHER], or `null` if there is none. Of equally
  /// near names, the first in alphabetical order is returned.
  public static @Nullable String nearest(String name, Collection<String> names) {
    return names.stream()
        .filter(each -> of(name, each) != OTHER)
        .min(Comparator.<String>comparingInt(each -> rank(name, each)).thenComparing(each -> each))
        .orElse(null);
  }

  /// Without white space and invisible characters.
  public static String withoutBlanks(String text) {
    var left = new StringBuilder();
    text.codePoints().filter(point -> !isBlank(point)).forEach(left::appendCodePoint);
    return left.toString();
  }

  private static boolean isBlank(int point) {
    return Character.isWhitespace(point)
        || Character.isSpaceChar(point)
        || Character.getType(point) == Character.FORMAT;
  }

  private static String plain(String text) {
    return withoutBlanks(text).toLowerCase(Locale.ROOT);
  }

  private static String beginning(String text) {
    return text.substring(0, Math.min(text.length(), MOST_CHARS));
  }

  /// Returns the edit distance: the number of insertions, deletions, substitutions and swaps of
  /// adjacent characters.
  public static int distance(String a, String b) {
    int[] beforeLast = new int[b.length() + 1];
    int[] last = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) last[j] = j;
    for (int i = 1; i <= a.length(); i++) {
      int[] row = new int[b.length() + 1];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        row[j] = Math.min(Math.min(last[j] + 1, row[j - 1] + 1), last[j - 1] + change);
        boolean swapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        if (swapped) row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
      }
      beforeLast = last;
      last = row;
    }
    return last[b.length()];
  }
}
