package io.skep.adapter.history.store;

import java.util.random.RandomGenerator;

/// A mark identifies one transaction in the archive: it has the random ID of a writer in its upper
/// bits, and the writer's count of transactions in its lower bits. A writer never continues on an
/// archive that has lost one of its marks, so an archive that has a mark has all the earlier
/// transactions of that writer, and no other write can reach the same mark again.
public final class ArchiveMark {
  static final int NUMBER_BITS = 24;
  private static final long NUMBERS = (1L << NUMBER_BITS) - 1;

  /// Makes a mark larger than any time, so that no release removes it as an expired tombstone.
  private static final long HIGH = 1L << 62;

  private ArchiveMark() {}

  /// Returns the ID of a new writer.
  public static long newWriter(RandomGenerator random) {
    return writerOf(HIGH | random.nextLong(HIGH));
  }

  /// The ID of a mark's writer, which is also the mark before its first transaction.
  public static long writerOf(long mark) {
    return mark & ~NUMBERS;
  }

  /// Whether a writer has no mark after this one.
  public static boolean isLast(long mark) {
    return (mark & NUMBERS) == NUMBERS;
  }
}
