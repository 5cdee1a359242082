package io.skep.partition.state;

/// How many aggregates may be in memory that are not in use. Few while those that leave stay away:
/// each that is there at a collection is copied, and takes room. More while they come back, as each
/// has to be read then.
final class ResidentLimit {
  /// The least is one of so many of the most.
  private static final int RANGE = 8;

  /// What comes back counts from one of so many that left.
  private static final int FEW = 8;

  private final int most;
  private int current;
  private int left;
  private int returned;

  /// @param most 0 or more
  ResidentLimit(int most) {
    this.most = most;
    current = least();
  }

  private int least() {
    return most / RANGE;
  }

  int current() {
    return current;
  }

  /// To be called after each checkpoint.
  ///
  /// @param leftCount how many have ever left, modulo 2^32
  /// @param returnedCount how many of them have come back, likewise
  void adjust(int leftCount, int returnedCount) {
    int leftSince = leftCount - left;
    int returnedSince = returnedCount - returned;
    left = leftCount;
    returned = returnedCount;
    if (returnedSince > leftSince / FEW) current = Math.min(most, Math.max(1, 2 * current));
    else if (leftSince > 0) current = Math.max(least(), current - current / RANGE);
  }
}
