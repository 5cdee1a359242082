package io.skep.adapter.raft.snapshot;

import io.skep.state.CheckpointSize;
import java.time.Duration;
import java.util.function.Consumer;

/// The log lines about a partition's checkpoints. While instances accumulate, it writes several
/// checkpoints a second, so at most one line a minute is at INFO level. One thread at a time uses
/// it.
final class CheckpointLines {
  private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final int partitionId;
  private final Consumer<String> info;
  private final Consumer<String> debug;

  /// The checkpoints since the last INFO line; -1 before the first.
  private long omitted = -1;

  private long loggedAtNanos;

  CheckpointLines(int partitionId, Consumer<String> info, Consumer<String> debug) {
    this.partitionId = partitionId;
    this.info = info;
    this.debug = debug;
  }

  /// Logs a checkpoint that was written between two values of [System#nanoTime].
  void written(long index, CheckpointSize size, long startNanos, long endNanos) {
    String line =
        "Partition %s: wrote a checkpoint as of index %s in %s ms: %s bytes, %s records changed and %s copied; total size %s bytes"
            .formatted(
                partitionId,
                index,
                (endNanos - startNanos) / 1_000_000,
                size.bytes(),
                size.changed(),
                size.copied(),
                size.totalBytes());
    if (omitted >= 0 && endNanos - loggedAtNanos < PAUSE_NANOS) {
      omitted++;
      debug.accept(line);
      return;
    }
    info.accept(omitted > 0 ? line + ". Other checkpoints since the last line: " + omitted : line);
    omitted = 0;
    loggedAtNanos = endNanos;
  }
}
