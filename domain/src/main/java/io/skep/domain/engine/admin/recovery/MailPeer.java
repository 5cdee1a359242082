package io.skep.domain.engine.admin.recovery;

import org.jspecify.annotations.Nullable;

/// What a partition knows of another one during a recovery.
///
/// @param own this partition's mailbox for it
/// @param other its mailbox for this partition; `null` until it has reported that
/// @param isResumed whether all its messages from before the recovery have arrived
/// @param earlier `own` of an interrupted recovery in which it has not reported; else `null`
public record MailPeer(
    int partitionId,
    MailNumbers own,
    @Nullable MailNumbers other,
    boolean isResumed,
    @Nullable MailNumbers earlier) {
  MailPeer reporting(MailNumbers reported) {
    return new MailPeer(partitionId, own, reported, isResumed, earlier);
  }

  MailPeer resumed() {
    return new MailPeer(partitionId, own, other, true, earlier);
  }

  /// Whether it knows of something that this partition has lost.
  boolean isAhead() {
    return other != null && own.isBehind(other);
  }

  /// Whether it has lost something that this partition knows of.
  boolean isBehind() {
    return other != null && other.isBehind(own);
  }

  /// How many messages this partition has received from it that it has lost.
  long surplus() {
    return other == null ? 0 : Math.max(0, own.received() - other.sent());
  }
}
