package io.skep.adapter.raft.settings;

import io.skep.port.in.CommandSizeLimit;

/// How much of one partition's log Ratis keeps on the heap. It holds all entries of the file that
/// it writes, so a small heap needs small files. A partition with one replica writes files of the
/// same size, because Ratis loads them when the partition gets a second replica.
///
/// @param segmentBytes size of a file of the log
/// @param cacheBytes beyond this, entries of closed files leave the heap; the open file counts, too
/// @param segments how many closed files may be on the heap, 1 or 2
public record LogCache(int segmentBytes, int cacheBytes, int segments) {
  /// For the logs of all partitions together.
  private static final int PART_OF_HEAP = 5;

  /// For a broker that began without replication. Its state may have filled the heap by the time
  /// that it gets replicas, so its logs have to fit into the heap that the state leaves.
  private static final int PART_OF_FULL_HEAP = 25;

  private static final int MAX_CACHE_BYTES = 32 << 20;

  private static final int SMALL_SEGMENT_BYTES = 1 << 20;

  /// For a broker with these settings and the heap of this process.
  public static LogCache of(InternalApiSettings settings) {
    return of(
        Runtime.getRuntime().maxMemory(),
        settings.heldPartitions(),
        settings.replicationFactor() > 1,
        settings.segmentBytes(),
        settings.writeBufferBytes());
  }

  /// @param partitions how many this broker holds, 1 or more
  /// @param isReplicated whether the broker is configured with more than one replica
  /// @param maxSegmentBytes the configured size of a file
  /// @param appendBytes the largest append, which a file should hold
  static LogCache of(
      long heapBytes, int partitions, boolean isReplicated, int maxSegmentBytes, int appendBytes) {
    long share = heapBytes / (isReplicated ? PART_OF_HEAP : PART_OF_FULL_HEAP) / partitions;
    if (heapBytes < CommandSizeLimit.ENOUGH_HEAP_BYTES && share < 2L * appendBytes) {
      // Such a broker takes small commands only. A larger entry of before makes its file larger.
      int small = Math.min(maxSegmentBytes, SMALL_SEGMENT_BYTES);
      return new LogCache(small, small, 1);
    }
    int segment = (int) Math.min(maxSegmentBytes, Math.max(appendBytes, share / 2));
    int cache = (int) Math.min(MAX_CACHE_BYTES, Math.max(segment, share));
    return new LogCache(segment, cache, share >= 2L * segment ? 2 : 1);
  }
}
