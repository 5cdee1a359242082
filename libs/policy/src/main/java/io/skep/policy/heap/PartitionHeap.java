package io.skep.policy.heap;

import io.skep.domain.engine.HeapLimits;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.PartitionSettings;

/// The heap that a leader writes into its log entries, for [HeapLimits].
public final class PartitionHeap {
  /// From this heap on, a little less than that of `SKEP_MEMORY=1g`, nothing is divided.
  public static final long UNDIVIDED_BYTES = 700L << 20;

  private PartitionHeap() {}

  /// All partitions of a broker may reach their limits at the same time, those that it follows too.
  /// So a small heap is divided among them, as for [CommandSizeLimit].
  ///
  /// @param held how many partitions the broker holds, 1 or more
  /// @return bytes
  public static long of(long heapBytes, long held) {
    if (held == 1 || heapBytes >= UNDIVIDED_BYTES) return heapBytes;
    long share = Math.max(0, heapBytes - CommandSizeLimit.IDLE_BYTES) / held;
    // The limits take off what a broker of one partition needs without state.
    return ((long) HeapLimits.IDLE_MEGABYTES << 20) + share;
  }

  /// For a broker with this heap and these partitions.
  public static long of(long heapBytes, PartitionSettings partitions) {
    return of(heapBytes, partitions.replicasPerBroker());
  }
}
