package io.skep.port.out.backup;

import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.outbox.Mailbox;

/// How many messages a partition has exchanged with another one.
///
/// @param partitionId of the other partition
/// @param acknowledged those of the sent messages that the other partition has confirmed
public record MailCount(int partitionId, long sent, long acknowledged, long received) {
  /// The counts in a partition's state.
  public static MailCount of(State state, int partitionId) {
    Mailbox mailbox = state.mailboxes().get(partitionId);
    return new MailCount(
        partitionId, mailbox.lastSent(), mailbox.firstUnacknowledged() - 1, mailbox.lastReceived());
  }

  /// The counts before the first message.
  public static MailCount none(int partitionId) {
    return new MailCount(partitionId, 0, 0, 0);
  }

  /// Whether these counts include a message or an acknowledgement that the other partition has not
  /// sent.
  ///
  /// @param other the other partition's counts for this one
  public boolean isAheadOf(MailCount other) {
    return received > other.sent || acknowledged > other.received;
  }
}
