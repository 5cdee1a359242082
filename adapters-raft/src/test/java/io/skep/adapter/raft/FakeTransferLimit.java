package io.skep.adapter.raft;

import io.skep.port.in.TransferLimit;
import io.skep.port.out.PartitionMetrics.Transfer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Counts bytes, and makes each piece wait as long as the test says.
public final class FakeTransferLimit implements TransferLimit {
  final AtomicLong bytes = new AtomicLong();

  /// The size of the snapshots that were sent.
  final AtomicLong snapshotBytes = new AtomicLong();

  /// To be set before the brokers start.
  volatile long bytesPerSecond = NONE;

  volatile LongSupplier waitNanos = () -> 0;

  @Override
  public long bytesPerSecond() {
    return bytesPerSecond;
  }

  @Override
  public void snapshotSent(int partitionId, long size) {
    snapshotBytes.addAndGet(size);
  }

  @Override
  public long reserve(int partitionId, Transfer kind, int pieceBytes) {
    bytes.addAndGet(pieceBytes);
    return waitNanos.getAsLong();
  }
}
