package io.skep.adapter.history.store.segment;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the checksums of a partition's segments and runs in the background: each once a day,
/// but at most one every ten minutes. Only the writer thread uses it.
final class SegmentChecks {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentChecks.class);
  static final Duration LEAST_PAUSE = Duration.ofMinutes(10);
  private static final Duration ROUND = Duration.ofDays(1);

  private final SegmentFiles files;
  private final LongSupplier nanoTime;
  private long nextNanos;

  /// Random at first, so that a broker that often restarts does not always check the same files.
  private int turn = ThreadLocalRandom.current().nextInt(1 << 20);

  private @Nullable SegmentTask<String> task;

  SegmentChecks(SegmentFiles files, LongSupplier nanoTime) {
    this.files = files;
    this.nanoTime = nanoTime;
    nextNanos = nanoTime.getAsLong() + LEAST_PAUSE.toNanos();
  }

  /// Starts a check if one is due.
  ///
  /// @throws SegmentLoss if a check or another reader has found a missing or damaged segment
  void step(SegmentCatalog catalog) throws SQLException {
    files.requireNoLoss();
    if (task != null && !task.result().isDone()) return;
    if (task != null && task.result().state() == Future.State.FAILED)
      LOG.warn("Could not check a history segment: {}", task.result().exceptionNow().toString());
    task = null;
    long now = nanoTime.getAsLong();
    if (now - nextNanos < 0) return;
    List<String> all = List.copyOf(catalog.files().keySet());
    nextNanos =
        now + Math.max(LEAST_PAUSE.toNanos(), all.isEmpty() ? 0 : ROUND.toNanos() / all.size());
    if (all.isEmpty()) return;
    String name = all.get(turn++ % all.size());
    task =
        SegmentTask.start(
            files,
            _ -> {
              files.verify(name);
              return name;
            });
  }

  void close() {
    if (task != null) task.cancel();
  }
}
