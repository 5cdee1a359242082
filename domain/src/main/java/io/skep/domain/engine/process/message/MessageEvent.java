package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.json.JsonObject;

/// What has become of messages and of those who wait for them, on the partition of the correlation
/// key.
public sealed interface MessageEvent extends Event {

  record MessagePublished(long key, MessageContent content) implements MessageEvent {}

  /// Nobody can have it any more.
  record MessageExpired(long key, MessageContent content) implements MessageEvent {}

  /// @param key of this partition: tells the order in which subscriptions were opened
  record SubscriptionCreated(long key, Waiting waiting) implements MessageEvent {}

  /// The message is on its way to an instance.
  ///
  /// @param key of the subscription on this partition
  /// @param isNarrowed whether the message has a business id, which is the subscription's then
  record MessageCorrelating(
      long key, Waiting waiting, long messageKey, JsonObject variables, boolean isNarrowed)
      implements MessageEvent {}

  /// The message waits behind the one that is being delivered, and counts as correlated to the
  /// process.
  record MessageQueued(long key, Waiting waiting, QueuedMessage message) implements MessageEvent {}

  /// The message has left the queue, and no longer counts as correlated to the process.
  record MessageDequeued(long key, Waiting waiting, long messageKey) implements MessageEvent {}

  /// The instance has the message.
  record MessageCorrelated(long key, Waiting waiting, long messageKey) implements MessageEvent {}

  /// The instance no longer waits, and has not got the message.
  record MessageRejected(long key, Waiting waiting, long messageKey) implements MessageEvent {}

  /// Messages pass the instance over, or do so no more. It keeps its place among those who wait.
  record SubscriptionPaused(long key, boolean isPaused) implements MessageEvent {}

  /// The instance no longer waits.
  record SubscriptionDeleted(long key, Waiting waiting) implements MessageEvent {}

  /// A message has started an instance. If it has a correlation key, no other message with that key
  /// starts an instance of the process until this one has ended.
  ///
  /// @param key of the start event's subscription
  record InstanceStarted(
      long key,
      StartSubscription subscription,
      long messageKey,
      MessageContent content,
      long processInstanceKey)
      implements MessageEvent {}

  /// The instance has ended that a message with a correlation key has started.
  ///
  /// @param key of the instance
  record StartReleased(long key) implements MessageEvent {}

  /// An instance that holds no start lock any more was migrated, and holds that of its new process.
  /// An imported or restarted instance also gets its lock by this event.
  ///
  /// @param key of the instance
  record StartMigrated(long key, StartLockTable.Subject subject) implements MessageEvent {}

  /// The instance that waits is of another process now.
  ///
  /// @param key of the subscription on this partition
  record SubscriptionMigrated(long key, Waiting waiting) implements MessageEvent {}

  /// A message counts as given to a process, since an instance that may have had it was migrated
  /// there.
  record MessageMigrated(long key, String bpmnProcessId) implements MessageEvent {}
}
