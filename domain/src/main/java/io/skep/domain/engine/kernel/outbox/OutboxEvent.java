package io.skep.domain.engine.kernel.outbox;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;

/// What has become of messages between partitions.
public sealed interface OutboxEvent extends Event {

  /// A message for another partition.
  ///
  /// @param key always -1
  /// @param number counts from 1 for each partition
  record MessageSent(long key, int toPartition, long number, Command message)
      implements OutboxEvent {}

  /// The other partition has all messages up to this number.
  ///
  /// @param key always -1
  record MessagesAcknowledged(long key, int toPartition, long upToNumber) implements OutboxEvent {}

  /// After a forced recovery, both directions count from a new base. Messages that were not
  /// acknowledged are dropped.
  ///
  /// @param key always -1
  record MailboxRenumbered(long key, int partitionId, long base) implements OutboxEvent {}

  /// The next message of another partition takes effect here.
  ///
  /// @param key always -1
  record MessageReceived(long key, int fromPartition, long number) implements OutboxEvent {}
}
