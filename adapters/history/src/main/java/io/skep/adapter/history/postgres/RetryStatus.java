package io.skep.adapter.history.postgres;

import io.skep.domain.time.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The status of one kind of PostgreSQL work that is retried until it succeeds. Logs each new
/// reason of failure and the recovery, and remembers both for the broker's health.
final class RetryStatus {
  private static final Logger LOG = LoggerFactory.getLogger(RetryStatus.class);
  private static final Backoff BACKOFF = new Backoff(500, 15_000);

  private final int partitionId;
  private final String what;
  private String problem = "";
  private long sinceNanos;
  private long retryMs;

  /// Creates a status without a failure.
  ///
  /// @param what describes the work, such as "move ended instances to PostgreSQL"
  RetryStatus(int partitionId, String what) {
    this.partitionId = partitionId;
    this.what = what;
  }

  /// Records a failure, and returns the delay until the next attempt in milliseconds.
  synchronized long failed(Exception cause) {
    String now = "cannot " + what + ": " + PostgresConnections.reason(cause);
    if (problem.isEmpty()) sinceNanos = System.nanoTime();
    retryMs = problem.isEmpty() ? BACKOFF.firstMs() : BACKOFF.after(retryMs);
    if (!now.equals(problem))
      LOG.warn("Partition {} {}. No data is lost; retrying", partitionId, now);
    problem = now;
    return retryMs;
  }

  synchronized void succeeded() {
    if (!problem.isEmpty()) LOG.info("Partition {} can {} again", partitionId, what);
    problem = "";
  }

  /// Clears the failure, because the work was cancelled.
  synchronized void dropped() {
    problem = "";
  }

  /// The current failure, or an empty string if there is none.
  synchronized String problem() {
    return problem;
  }

  /// How long the work has been failing in milliseconds, or 0 if it is not.
  synchronized long failingMs() {
    return problem.isEmpty() ? 0 : (System.nanoTime() - sinceNanos) / 1_000_000;
  }
}
