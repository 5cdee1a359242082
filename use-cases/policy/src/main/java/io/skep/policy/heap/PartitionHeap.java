package io.skep.policy.heap;

import io.skep.domain.engine.HeapLimits;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.PartitionSettings;

/// Computes a partition's share of the heap. A leader writes it into its log entries, and
/// [HeapLimits] derives the limits from it.
public final class PartitionHeap {
  /// A heap of at least this size, slightly less than that of `SKEP_MEMORY=1g`, is not divided.
  public static final long UNDIVIDED_BYTES = 700L << 20;

  private PartitionHeap() {}

  /// Divides a small heap among the broker's partitions, as [CommandSizeLimit] does. All of them,
  /// including those that the broker follows, may reach their limits at the same time.
  ///
  /// @param held how many partitions the broker holds, 1 or more
  /// @return bytes
  public static long of(long heapBytes, long held) {
    if (held == 1 || heapBytes >= UNDIVIDED_BYTES) return heapBytes;
    long share = Math.max(0, heapBytes - CommandSizeLimit.IDLE_BYTES) / held;
    // The limits subtract the idle heap of a broker with one partition, so it is added here.
    return ((long) HeapLimits.IDLE_MEGABYTES << 20) + share;
  }

  /// Computes the share, in bytes, on a broker with this heap and these partitions.
  public static long of(long heapBytes, PartitionSettings partitions) {
    return of(heapBytes, partitions.replicasPerBroker());
  }
}
