package io.skep.adapter.history.postgres;

import io.skep.domain.time.Backoff;
import io.skep.port.out.TrustedClock;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats a partition's recent deletions for a day after the archive has gone back. A dump that is
/// still being loaded brings its rows only after the partition has deleted them.
final class DeletionWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DeletionWatch.class);
  private static final long WATCH_MS = TimeUnit.DAYS.toMillis(1);
  private static final Backoff BACKOFF = new Backoff(1_000, 60_000);

  /// Runs work after a delay in milliseconds, unless the partition is closed by then.
  @FunctionalInterface
  interface Timer {
    void schedule(long inMs, Runnable work);
  }

  private final int partitionId;
  private final PostgresConnections connections;
  private final TrustedClock clock;
  private final Timer timer;

  /// Identifies the latest [#start], which ends the checks of earlier ones.
  private volatile Object current = new Object();

  DeletionWatch(int partitionId, PostgresConnections connections, TrustedClock clock, Timer timer) {
    this.partitionId = partitionId;
    this.connections = connections;
    this.clock = clock;
    this.timer = timer;
  }

  /// Checks after a second, and then less and less often, down to once a minute.
  void start() {
    var own = new Object();
    current = own;
    checkLater(own, clock.nowMs() - WATCH_MS, BACKOFF.firstMs(), WATCH_MS);
  }

  private void checkLater(Object own, long sinceMs, long pauseMs, long leftMs) {
    timer.schedule(
        pauseMs,
        () -> {
          if (!own.equals(current)) return;
          check(sinceMs);
          if (leftMs > 0) checkLater(own, sinceMs, BACKOFF.after(pauseMs), leftMs - pauseMs);
        });
  }

  private void check(long sinceMs) {
    try {
      long rows =
          connections.write(
              PostgresConnections.SHORT_MS,
              connection -> {
                TableNames tables = connections.lockTables(connection, partitionId);
                return new PostgresDeletions(connection, tables, partitionId).repeat(sinceMs);
              });
      if (rows > 0)
        LOG.warn(
            "{} deleted rows of partition {} had returned to PostgreSQL, and are deleted again. Restore a dump only into a database that the brokers cannot reach",
            rows,
            partitionId);
    } catch (SQLException | RuntimeException e) {
      // The upkeep reports an outage.
      LOG.debug("Failed to repeat the deletions of partition {}", partitionId, e);
    }
  }
}
