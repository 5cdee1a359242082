package io.skep.adapter.history.postgres;

import io.skep.adapter.history.store.Leaving;
import io.skep.adapter.history.store.Removal;
import io.skep.port.in.HistoryMoves.MoveReport;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings what leaves the files of one partition to PostgreSQL, and tries again until it is there.
final class Mover {
  private static final Logger LOG = LoggerFactory.getLogger(Mover.class);
  private static final int TIMEOUT_MS = 120_000;
  private static final long FIRST_RETRY_MS = 500;
  private static final long LAST_RETRY_MS = 15_000;

  /// How often to look for what need not be kept there either, and how much to delete at once.
  private static final long TIDY_MS = 60_000;

  private static final int REMOVED_AT_ONCE = 1_000;

  private final int partitionId;
  private final PostgresConnections connections;
  private final ScheduledExecutorService threads;

  /// When moves began to fail, 0 if they do not.
  private volatile long failingSinceNanos;

  private volatile String problem = "";

  /// @param keepFor see [io.skep.adapter.history.postgres.PostgresSettings]
  Mover(
      int partitionId,
      PostgresConnections connections,
      ScheduledExecutorService threads,
      Duration keepFor) {
    this.partitionId = partitionId;
    this.connections = connections;
    this.threads = threads;
    if (keepFor != null) {
      var _ =
          threads.scheduleWithFixedDelay(
              () -> tidy(keepFor.toMillis()), 0, TIDY_MS, TimeUnit.MILLISECONDS);
    }
  }

  private record Job(
      Leaving leaving, List<Removal> removals, LocalRows local, CompletableFuture<Void> done) {}

  CompletableFuture<Void> move(Leaving leaving, List<Removal> removals, LocalRows local) {
    var job = new Job(leaving, removals, local, new CompletableFuture<>());
    schedule(job, 0, FIRST_RETRY_MS);
    return job.done;
  }

  private void schedule(Job job, long inMs, long retryMs) {
    try {
      var _ = threads.schedule(() -> run(job, retryMs), inMs, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException _) {
      // The broker stops. The next start finds the same to be moved.
    }
  }

  private void run(Job job, long retryMs) {
    try {
      connections.use(
          TIMEOUT_MS,
          connection -> {
            run(job, connection);
            return null;
          });
    } catch (SQLException | RuntimeException e) {
      if (threads.isShutdown()) return;
      failed(job, e);
      schedule(job, retryMs, Math.min(2 * retryMs, LAST_RETRY_MS));
      return;
    }
    if (failingSinceNanos != 0)
      LOG.info("Process instances of partition {} are moved to PostgreSQL again", partitionId);
    failingSinceNanos = 0;
    problem = "";
    job.done.complete(null);
  }

  private void run(Job job, Connection connection) throws SQLException {
    PostgresConnections.lock(connection, partitionId);
    var writer = new PostgresWriter(connection, partitionId, job.local);
    // First: what leaves may have ended right after a purge, at the same time.
    writer.delete(job.removals);
    writer.add(job.leaving);
  }

  private void failed(Job job, Exception cause) {
    problem = PostgresConnections.reason(cause);
    if (failingSinceNanos != 0) return;
    // 0 says that all is well.
    failingSinceNanos = System.nanoTime() | 1;
    LOG.warn(
        "Expected to move {} process instances of partition {} to PostgreSQL, but: {}. They stay in the broker's files, and what ends after them, until it succeeds",
        job.leaving.instances().size(),
        partitionId,
        problem);
  }

  /// Deletes what has been in PostgreSQL for long enough.
  private void tidy(long keepMs) {
    try {
      boolean isMore = true;
      while (isMore && !threads.isShutdown())
        isMore =
            connections.use(
                TIMEOUT_MS,
                connection -> {
                  PostgresConnections.lock(connection, partitionId);
                  return new PostgresWriter(connection, partitionId)
                      .removeOld(System.currentTimeMillis() - keepMs, REMOVED_AT_ONCE);
                });
    } catch (SQLException | RuntimeException e) {
      LOG.debug("Expected to delete old process instances in PostgreSQL", e);
    }
  }

  MoveReport report() {
    long since = failingSinceNanos;
    return new MoveReport(
        partitionId, since == 0 ? 0 : (System.nanoTime() - since) / 1_000_000, problem);
  }
}
