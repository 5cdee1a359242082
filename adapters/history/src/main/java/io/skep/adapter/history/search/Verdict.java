package io.skep.adapter.history.search;

/// Whether a condition holds for the items of a group: for none, perhaps for some, or for all.
enum Verdict {
  NONE,
  MAYBE,
  ALL;

  static Verdict of(boolean holds) {
    return holds ? ALL : NONE;
  }

  Verdict and(Verdict other) {
    return compareTo(other) < 0 ? this : other;
  }

  Verdict not() {
    return this == MAYBE ? MAYBE : of(this == NONE);
  }

  /// The verdict for the items of two groups together.
  Verdict with(Verdict other) {
    return this == other ? this : MAYBE;
  }
}
