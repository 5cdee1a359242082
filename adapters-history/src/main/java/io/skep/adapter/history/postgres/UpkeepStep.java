package io.skep.adapter.history.postgres;

import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Work on the tables that the archive can do without, so that its failure is logged but leaves the
/// broker healthy. All partitions of a broker offer to run it, and one at a time does.
final class UpkeepStep {
  private static final Logger LOG = LoggerFactory.getLogger(UpkeepStep.class);

  /// Less than the minute after which a partition offers again.
  private static final long PAUSE_NANOS = 50_000_000_000L;

  /// The work may have read whole tables before it failed.
  private static final long RETRY_NANOS = 3_600_000_000_000L;

  private final String what;
  private final ReentrantLock atWork = new ReentrantLock();
  private long dueNanos = System.nanoTime();
  private String problem = "";

  @FunctionalInterface
  interface Work {
    void run() throws SQLException;
  }

  /// Makes one that is due.
  ///
  /// @param what it does, as in "drop expired table partitions"
  UpkeepStep(String what) {
    this.what = what;
  }

  /// Runs the work if it is due, and no other thread is at it.
  void offer(Work work) {
    if (!atWork.tryLock()) return;
    long pauseNanos = PAUSE_NANOS;
    try {
      if (System.nanoTime() - dueNanos < 0) return;
      try {
        work.run();
        problem = "";
      } catch (SQLException e) {
        if (!TableChanges.isPassing(e)) pauseNanos = RETRY_NANOS;
        String reason = PostgresConnections.reason(e);
        if (!reason.equals(problem))
          LOG.warn("Cannot {} in PostgreSQL: {}. No data is lost; retrying", what, reason);
        problem = reason;
      }
      dueNanos = System.nanoTime() + pauseNanos;
    } finally {
      atWork.unlock();
    }
  }
}
