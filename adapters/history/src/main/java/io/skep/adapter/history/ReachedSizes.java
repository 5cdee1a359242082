package io.skep.adapter.history;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The size that each partition's history had when it last fitted into its share of the disk. If
/// other data then reduces the share, the history may keep that size, but does not grow beyond it.
final class ReachedSizes {
  /// Longer than the pause between two checks. After that, another broker has led the partition.
  private static final long FORGET_NANOS = Duration.ofMinutes(5).toNanos();

  private final Map<Integer, Size> sizes = new ConcurrentHashMap<>();

  private record Size(long bytes, long checkedAtNanos) {}

  /// Records a check, and returns that size in bytes. If it is unknown, the current size counts.
  long check(int partitionId, long usedBytes, long shareBytes, long nowNanos) {
    Size last = sizes.get(partitionId);
    long bytes =
        usedBytes > shareBytes && last != null && nowNanos - last.checkedAtNanos < FORGET_NANOS
            ? last.bytes
            : usedBytes;
    sizes.put(partitionId, new Size(bytes, nowNanos));
    return bytes;
  }
}
