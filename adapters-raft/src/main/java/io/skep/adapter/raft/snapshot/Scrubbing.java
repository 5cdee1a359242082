package io.skep.adapter.raft.snapshot;

import io.skep.adapter.raft.storage.SegmentName;
import java.io.IOException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Removes a partition's log and state files that predate an erasure.
///
/// The first checkpoint after the erasure's entry rewrites the whole state, on any replica. A
/// snapshot as of that entry or later therefore contains nothing that had ended before. The
/// remaining work follows from the file names, so nothing else has to survive a restart.
final class Scrubbing {
  /// A backup may be about to link the files that a checkpoint has just replaced.
  private static final long GRACE_NANOS = 1_000_000_000;

  /// Consecutive erasures share a checkpoint: after a full rewrite, the next one waits this many
  /// times as long as that rewrite took, within the two bounds.
  private static final int REST_FACTOR = 10;

  private static final long LEAST_REST_NANOS = 3 * GRACE_NANOS;
  private static final long MOST_REST_NANOS = 120_000_000_000L;

  private final SnapshotStore store;

  /// The last erasure that the newest snapshot is known to be behind.
  private volatile long covered = -1;

  private volatile long done = -1;
  private volatile long rewriteAt = System.nanoTime();
  private volatile long sweepAt = rewriteAt;

  /// Whether the log's file with the erasure has ended, and no snapshot is behind it.
  private volatile boolean lacksSnapshot;

  Scrubbing(SnapshotStore store) {
    this.store = store;
  }

  /// Whether no file from before the erasure at this index is left.
  boolean isDone(long erased) {
    return erased <= done;
  }

  /// Whether the next checkpoint must rewrite the whole state.
  boolean needsRewrite(long erased) {
    return erased > store.latestIndex();
  }

  boolean wantsCheckpoint(long erased, long now) {
    return needsRewrite(erased) ? now - rewriteAt >= 0 : lacksSnapshot;
  }

  /// A checkpoint was stored.
  ///
  /// @param erased the last erasure in it
  /// @param rewriteNanos its duration if it rewrote the whole state, otherwise 0
  void stored(long erased, long rewriteNanos) {
    long now = System.nanoTime();
    covered = erased;
    lacksSnapshot = false;
    sweepAt = now + GRACE_NANOS;
    if (rewriteNanos > 0)
      rewriteAt = now + Math.clamp(REST_FACTOR * rewriteNanos, LEAST_REST_NANOS, MOST_REST_NANOS);
  }

  boolean isSweepDue(long erased, long now) {
    if (!needsRewrite(erased)) covered = erased;
    return covered > done && now - sweepAt >= 0;
  }

  /// Deletes what can be by now. Not while a checkpoint is being stored.
  ///
  /// @param purge drops the log's files up to an index, perhaps a moment later
  void sweep(LongConsumer purge) throws IOException {
    sweepAt = System.nanoTime() + GRACE_NANOS;
    long erased = covered;
    SegmentName last = lastWithEntriesUpTo(erased);
    boolean canGo = last != null && !last.isOpen() && last.last() < store.latestIndex();
    lacksSnapshot = last != null && !last.isOpen() && !canGo;
    long keptFrom = last != null && canGo ? last.last() + 1 : erased;
    boolean areSnapshotsGone = store.removeBefore(keptFrom);
    if (canGo) purge.accept(keptFrom);
    boolean areTransfersGone = store.removeIncoming();
    if (areSnapshotsGone && areTransfersGone && lastWithEntriesUpTo(erased) == null) done = erased;
  }

  private @Nullable SegmentName lastWithEntriesUpTo(long index) throws IOException {
    SegmentName last = null;
    for (SegmentName segment : SegmentName.allIn(store.logDirectory()))
      if (segment.first() <= index) last = segment;
    return last;
  }
}
