package io.skep.adapter.raft.ratis;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Measures how long Ratis has waited for the disk without progress: for entries, or for its term.
final class DiskWait {
  private final RatisGroup group;
  private volatile @Nullable Wait current;

  /// @param isOver takes no lock, so that a reader is not held up by the disk, and so that the wait
  ///   is measured even if no further look gets through
  private record Wait(long sinceNanos, BooleanSupplier isOver) {}

  DiskWait(RatisGroup group) {
    this.group = group;
  }

  /// To be called regularly, by one thread at a time.
  void look() {
    Wait before = current;
    if (before != null && !before.isOver().getAsBoolean()) return;
    current = null;
    long term = group.term();
    long flushed = group.flushedIndex();
    if (group.storedTerm() < term) begin(() -> group.storedTerm() >= term);
    else if (group.hasEntriesBeyond(flushed)) begin(() -> group.flushedIndex() != flushed);
  }

  private void begin(BooleanSupplier isOver) {
    current = new Wait(System.nanoTime(), isOver);
  }

  /// See [io.skep.port.out.PartitionLog#diskWaitMs].
  long ms() {
    Wait wait = current;
    if (wait == null || wait.isOver().getAsBoolean()) return 0;
    return (System.nanoTime() - wait.sinceNanos()) / 1_000_000;
  }
}
