package io.skep.adapter.config;

import io.skep.domain.search.Likeness;

/// How far two words are apart.
public final class Distance {
  private Distance() {}

  /// How many letters have to be put in, left out, changed, or swapped with their neighbour.
  public static int between(String a, String b) {
    return Likeness.distance(a, b);
  }

  /// The candidate that is nearest to the word, the first of several; `null` if there is none.
  static String nearest(String word, Iterable<String> candidates) {
    String nearest = null;
    int least = Integer.MAX_VALUE;
    for (String candidate : candidates) {
      int distance = between(word, Paths.ofName(candidate));
      if (distance < least) {
        least = distance;
        nearest = candidate;
      }
    }
    return nearest;
  }
}
