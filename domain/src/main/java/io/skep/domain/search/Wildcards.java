package io.skep.domain.search;

import java.util.function.BooleanSupplier;

/// Matches the patterns of [Operator#LIKE]: `*` matches zero or more characters, `?` matches one
/// character, and a backslash escapes the next character.
public final class Wildcards {
  /// A bit mask: the matcher checks whether to give up once in 65,536 steps.
  private static final int STEPS = 0xFFFF;

  private Wildcards() {}

  /// The pattern of all texts that contain a literal.
  public static String containing(String literal) {
    return "*" + exactly(literal) + "*";
  }

  /// The pattern that only this text fits.
  public static String exactly(String literal) {
    return literal.replace("\\", "\\\\").replace("*", "\\*").replace("?", "\\?");
  }

  /// Whether the whole text fits. Takes time in proportion to the product of both lengths at worst.
  public static boolean matches(String pattern, String text) {
    return matches(pattern, text, () -> false);
  }

  /// The same, but returns `false` soon after `givesUp` returns `true`.
  public static boolean matches(String pattern, String text, BooleanSupplier givesUp) {
    int[] p = pattern.codePoints().toArray();
    int at = 0;
    int in = 0;
    // Where to backtrack to if the last `*` has to match more characters.
    int afterRun = -1;
    int runEnd = 0;
    for (int step = 1; in < text.length(); step++) {
      if ((step & STEPS) == 0 && givesUp.getAsBoolean()) return false;
      if (at < p.length && p[at] == '*') {
        afterRun = ++at;
        if (at == p.length) return true;
        runEnd = in;
        continue;
      }
      boolean isEscape = at + 1 < p.length && p[at] == '\\';
      int own = isEscape ? at + 1 : at;
      int found = text.codePointAt(in);
      if (own < p.length && (p[own] == found || (!isEscape && p[own] == '?'))) {
        at = own + 1;
        in += Character.charCount(found);
      } else if (afterRun >= 0) {
        at = afterRun;
        runEnd = nextStart(p[at], text, runEnd + Character.charCount(text.codePointAt(runEnd)));
        in = runEnd;
      } else {
        return false;
      }
    }
    while (at < p.length && p[at] == '*') at++;
    return at == p.length;
  }

  /// The first index from which a pattern that starts with this character may fit, or the length.
  private static int nextStart(int first, String text, int from) {
    // The search would also find half of a surrogate pair.
    if (first == '?' || first == '\\' || Character.getType(first) == Character.SURROGATE)
      return from;
    int index = text.indexOf(first, from);
    return index < 0 ? text.length() : index;
  }
}
