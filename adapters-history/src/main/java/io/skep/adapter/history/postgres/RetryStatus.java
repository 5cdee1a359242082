package io.skep.adapter.history.postgres;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The status of one kind of PostgreSQL work that is retried until it succeeds. Logs each new
/// reason of failure and the recovery, and remembers both for the broker's health.
final class RetryStatus {
  private static final Logger LOG = LoggerFactory.getLogger(RetryStatus.class);
  private static final long FIRST_RETRY_MS = 500;
  private static final long LAST_RETRY_MS = 15_000;

  private final int partitionId;
  private final String what;
  private String problem = "";
  private long sinceNanos;
  private long retryMs;

  /// Makes one that has not failed.
  ///
  /// @param what the partition does, as in "move ended instances to PostgreSQL"
  RetryStatus(int partitionId, String what) {
    this.partitionId = partitionId;
    this.what = what;
  }

  /// Notes a failure, and tells after how many milliseconds to try again
  synchronized long failed(Exception cause) {
    String now = "cannot " + what + ": " + PostgresConnections.reason(cause);
    if (problem.isEmpty()) sinceNanos = System.nanoTime();
    retryMs = problem.isEmpty() ? FIRST_RETRY_MS : Math.min(2 * retryMs, LAST_RETRY_MS);
    if (!now.equals(problem))
      LOG.warn("Partition {} {}. No data is lost; retrying", partitionId, now);
    problem = now;
    return retryMs;
  }

  synchronized void succeeded() {
    if (!problem.isEmpty()) LOG.info("Partition {} can {} again", partitionId, what);
    problem = "";
  }

  /// The work is no longer wanted.
  synchronized void dropped() {
    problem = "";
  }

  /// What is in the way, empty if nothing is.
  synchronized String problem() {
    return problem;
  }

  /// For how many milliseconds it has failed, 0 if it does not.
  synchronized long failingMs() {
    return problem.isEmpty() ? 0 : (System.nanoTime() - sinceNanos) / 1_000_000;
  }
}
