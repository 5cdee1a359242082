package io.skep.state;

import io.skep.port.out.Checkpoint;
import java.util.SplittableRandom;

/// Some of a file's records, each as likely as any other, by which to tell how much of the file is
/// in force still: exactly for few records, within 4 % (one standard deviation) for many. That
/// costs 5 KB a file, where an exact account would cost a map of all keys.
final class Sample {
  private static final int SIZE = 200;

  private final SplittableRandom random;
  private final long[] keys = new long[SIZE];
  private final long[] places = new long[SIZE];
  private final int[] lengths = new int[SIZE];
  private long offered;

  Sample(long seed) {
    this.random = new SplittableRandom(seed);
  }

  void offer(long key, long place, int length) {
    // A start offers every record, and a bounded random number would cost a division each.
    long slot =
        offered < SIZE ? offered : Math.unsignedMultiplyHigh(random.nextLong(), offered + 1);
    offered++;
    if (slot >= SIZE) return;
    keys[(int) slot] = key;
    places[(int) slot] = place;
    lengths[(int) slot] = length + StateFormat.RECORD_HEADER_BYTES;
  }

  /// The share of bytes that are in force, 0 to 1.
  double inForce(Checkpoint checkpoint) {
    long all = 0;
    long inForce = 0;
    for (int i = 0; i < Math.min(offered, SIZE); i++) {
      all += lengths[i];
      if (checkpoint.isInForce(keys[i], places[i])) inForce += lengths[i];
    }
    return all == 0 ? 0 : (double) inForce / all;
  }
}
