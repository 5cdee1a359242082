package io.skep.partition.resources;

import io.skep.port.in.TransferLimit;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.Transfer;

/// Limits the combined rate of a broker's transfers to other replicas, by delaying their pieces.
/// Idle time earns no credit, so a burst is one piece at most.
public final class SharedTransferLimit implements TransferLimit {
  private final long bytesPerSecond;
  private final Clock clock;
  private final PartitionMetrics metrics;

  /// When the next piece may be sent.
  private long freeAtNanos;

  /// @param bytesPerSecond 1 or more, or [TransferLimit#NONE]
  public SharedTransferLimit(long bytesPerSecond, Clock clock, PartitionMetrics metrics) {
    this.bytesPerSecond = bytesPerSecond;
    this.clock = clock;
    this.metrics = metrics;
    freeAtNanos = clock.nanoTime();
  }

  @Override
  public long bytesPerSecond() {
    return bytesPerSecond;
  }

  @Override
  public long reserve(int partitionId, Transfer kind, int bytes) {
    long waitNanos = bytesPerSecond == NONE ? 0 : enqueue(bytes);
    metrics.transferred(partitionId, kind, bytes, waitNanos);
    return waitNanos;
  }

  @Override
  public void snapshotSent(int partitionId, long bytes) {
    metrics.snapshotSent(partitionId, bytes);
  }

  private synchronized long enqueue(int bytes) {
    long now = clock.nanoTime();
    long waitNanos = Math.max(0, freeAtNanos - now);
    freeAtNanos = now + waitNanos + Math.ceilDiv(bytes * 1_000_000_000L, bytesPerSecond);
    return waitNanos;
  }
}
