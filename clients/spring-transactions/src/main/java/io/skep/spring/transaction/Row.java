package io.skep.spring.transaction;

import org.jspecify.annotations.Nullable;

/// A row of the table `skep_outbox`. Times are milliseconds since the epoch.
///
/// @param jobId the inbox entry of the job in whose transaction the command was stored
/// @param attempts only grows; a sender that no longer has the latest number changes nothing
/// @param keyRound how many idempotency keys Skep has stored a rejection for
/// @param waits how often a message found no receiver, or a user task was running its listeners. A
///   pause of more than five seconds counts once for every five
/// @param unansweredMs the first attempt with the current key that may have run, or 0
record Row(
    String id,
    Command command,
    @Nullable String jobId,
    Status status,
    int attempts,
    int keyRound,
    int waits,
    long unansweredMs,
    long finishedMs,
    String outcome) {

  /// The names are stored, and operators use them in SQL.
  enum Status {
    PENDING,
    SENT,
    REJECTED,
    IN_DOUBT
  }

  String idempotencyKey() {
    return id + "-" + keyRound;
  }
}
