package io.skep.domain.engine.admin.recovery;

import org.jspecify.annotations.Nullable;

/// What a partition knows about a peer partition during a forced recovery.
///
/// @param own this partition's mailbox for the peer
/// @param other the peer's mailbox for this partition; `null` until the peer has reported it
/// @param isResumed whether all the peer's messages from before the recovery have arrived
/// @param earlier `own` from an interrupted recovery in which the peer did not report; else `null`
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

  /// Whether the peer knows of messages that this partition has lost.
  boolean isAhead() {
    return other != null && own.isBehind(other);
  }

  /// Whether the peer has lost messages that this partition knows of.
  boolean isBehind() {
    return other != null && other.isBehind(own);
  }

  /// The number of messages that this partition has received from the peer, and the peer has lost.
  long surplus() {
    return other == null ? 0 : Math.max(0, own.received() - other.sent());
  }
}
