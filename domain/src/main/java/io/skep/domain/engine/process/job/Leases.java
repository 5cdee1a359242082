package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.problem.ProblemCode;
import java.util.HexFormat;

/// Job leases: a token for each activation, which keeps a worker from ending a job that another
/// worker has activated since. A job that was leased once has a lease until it ends.
public final class Leases {
  /// The token that matches every lease, for people and tests that end a job by hand.
  public static final String ANY = "*";

  /// No name from [io.skep.domain.engine.Tenants#qualify] starts with this prefix.
  private static final String QUEUE_PREFIX = "\0\0";

  private Leases() {}

  /// The queue in which the leased jobs of a type and tenant wait. It is apart from the others, so
  /// that workers without leases neither look at these jobs nor are woken for them.
  ///
  /// @param plainQueue see [JobOrigin#plainQueue]
  public static String queueOf(String plainQueue) {
    return QUEUE_PREFIX + plainQueue;
  }

  /// Whether a queue holds leased jobs.
  public static boolean isLeased(String queue) {
    return queue.startsWith(QUEUE_PREFIX);
  }

  /// The queue of the same type and tenant for jobs without a lease; it may be the given one.
  public static String plainQueueOf(String queue) {
    return isLeased(queue) ? queue.substring(QUEUE_PREFIX.length()) : queue;
  }

  /// The lease of a job's next activation, never 0. It follows from the log, so that all replicas
  /// agree. The time is part of it because a restored backup repeats keys and earlier leases.
  static long next(JobOrigin job, long nowMs) {
    long lease = mix(job.lease() + mix(job.key() + mix(nowMs)));
    return lease == 0 ? 1 : lease;
  }

  /// One step of SplitMix64.
  private static long mix(long value) {
    long z = value + 0x9e3779b97f4a7c15L;
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    return z ^ z >>> 31;
  }

  /// The token that a worker gets for a lease; empty for 0.
  static String tokenOf(long lease) {
    return lease == 0 ? "" : HexFormat.of().toHexDigits(lease);
  }

  /// Whether a command may act on a job; if not, it is rejected. Any token fits a job without a
  /// lease.
  ///
  /// @param token empty if the command has none
  static boolean admits(Job job, String token, String verb, Turn turn) {
    JobOrigin origin = job.origin();
    if (!origin.isLeased() || token.equals(ANY) || token.equals(origin.leaseToken())) return true;
    String problem =
        token.isEmpty()
            ? "it is leased, and a lease token must be provided: send the jobLeaseToken of its activation, or '*' to override the lease"
            : "the lease token does not match that of its latest activation: drop this work";
    turn.reject(
        new Rejection(
            INVALID_STATE,
            "Expected to %s job with key '%d', but %s".formatted(verb, job.key(), problem),
            token.isEmpty() ? ProblemCode.JOB_LEASED : null));
    return false;
  }
}
