package io.skep.cli.output;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Finds the existing name that a mistyped one probably stands for.
public final class NearestName {
  /// Longer names are compared only for case and white space.
  private static final int MAX_LENGTH = 128;

  private NearestName() {}

  /// Returns the most similar of the other names, or `null` if none is similar. A name is similar
  /// if, ignoring case and white space, it differs in at most one character in three, and in at
  /// most three. Of equally similar names, the first in alphabetical order is returned.
  public static @Nullable String of(String typed, Collection<String> names) {
    String plain = plain(typed);
    return names.stream()
        .filter(name -> !name.equals(typed) && isSimilar(plain, plain(name)))
        .min(
            Comparator.<String>comparingInt(name -> distance(plain, plain(name)))
                .thenComparing(Comparator.naturalOrder()))
        .orElse(null);
  }

  /// Returns " Did you mean 'NAME'?" to follow a sentence, or an empty text if no name is similar.
  public static String hint(String typed, Collection<String> names) {
    String nearest = of(typed, names);
    return nearest == null ? "" : " Did you mean '%s'?".formatted(Table.printable(nearest));
  }

  private static String plain(String name) {
    return name.replaceAll("[\\s\\p{Z}\\p{Cf}]", "").toLowerCase(Locale.ROOT);
  }

  private static boolean isSimilar(String a, String b) {
    int longer = Math.max(a.length(), b.length());
    int allowed = Math.min(3, longer / 3);
    if (longer > MAX_LENGTH) return a.equals(b);
    return Math.abs(a.length() - b.length()) <= allowed && distance(a, b) <= allowed;
  }

  /// The number of characters to insert, delete, replace, or swap with their neighbor.
  private static int distance(String a, String b) {
    if (a.equals(b)) return 0;
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) edits[i][0] = i;
    for (int j = 0; j <= b.length(); j++) edits[0][j] = j;
    for (int i = 1; i <= a.length(); i++) {
      for (int j = 1; j <= b.length(); j++) {
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        boolean isSwap =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        if (isSwap) edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
      }
    }
    return edits[a.length()][b.length()];
  }
}
