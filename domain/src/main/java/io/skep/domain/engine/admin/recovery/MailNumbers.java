package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.kernel.outbox.Mailbox;

/// The message numbers of a mailbox at the point where its partition's log ended. After a forced
/// recovery, two partitions compare them to find out which of them has lost messages.
///
/// @param acknowledged the last message that the other partition had acknowledged
/// @param sent the last message for the other partition
/// @param received the last message from the other partition
public record MailNumbers(long acknowledged, long sent, long received) {
  static MailNumbers of(Mailbox mailbox) {
    return new MailNumbers(
        mailbox.firstUnacknowledged() - 1, mailbox.lastSent(), mailbox.lastReceived());
  }

  /// How many of the unacknowledged messages have arrived.
  long arrived(long receivedByOther) {
    return Math.clamp(receivedByOther - acknowledged, 0, sent - acknowledged);
  }

  /// Whether this partition has lost something that the other one knows of.
  boolean isBehind(MailNumbers other) {
    return received < other.acknowledged || other.received > sent;
  }
}
