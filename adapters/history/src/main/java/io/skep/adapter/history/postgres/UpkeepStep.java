package io.skep.adapter.history.postgres;

import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An optional, periodic maintenance task on the archive's tables. A failure is logged, but the
/// broker stays healthy. All partitions of a broker offer to run the task, and one at a time does.
final class UpkeepStep {
  private static final Logger LOG = LoggerFactory.getLogger(UpkeepStep.class);

  /// The pause between runs. It is shorter than the minute between a partition's offers.
  private static final long PAUSE_NANOS = 50_000_000_000L;

  /// The pause after a lasting failure, because the task may have scanned whole tables.
  private static final long RETRY_NANOS = 3_600_000_000_000L;

  private final String what;
  private final ReentrantLock atWork = new ReentrantLock();
  private long dueNanos = System.nanoTime();
  private String problem = "";

  @FunctionalInterface
  interface Work {
    void run() throws SQLException;
  }

  /// Creates a step that is due immediately.
  ///
  /// @param what describes the task, such as "drop expired table partitions"
  UpkeepStep(String what) {
    this.what = what;
  }

  /// Runs the work if it is due and no other thread is running it.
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
