package io.skep.domain;

import java.util.SplittableRandom;

/// Tries a property with many draws. What a seed draws is drawn again by `-Dseed=`. `-DfirstSeed=`
/// takes the place of the clock, from which seeds are counted otherwise.
public final class Seeds {
  private Seeds() {}

  /// What has to hold of whatever is drawn.
  @FunctionalInterface
  public interface Property {
    void check(SplittableRandom random) throws Exception;
  }

  /// The seed for a test that draws only once.
  public static long first() {
    return Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  }

  /// Tries a property, once if a seed is given.
  ///
  /// @param tries how often
  /// @throws AssertionError that names the seed, if it does not hold
  public static void of(int tries, Property property) {
    Long repeated = Long.getLong("seed");
    long first = first();
    for (int i = 0; i < (repeated == null ? tries : 1); i++) {
      long seed = first + i;
      try {
        property.check(new SplittableRandom(seed));
      } catch (Exception | AssertionError e) {
        throw new AssertionError("Repeat with -Dseed=" + seed + ": " + e.getMessage(), e);
      }
    }
  }
}
