package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What has become of messages and of those who wait for them, on the partition of the correlation
/// key.
public sealed interface MessageEvent extends Event {

  record MessagePublished(long key, MessageContent content) implements MessageEvent {}

  /// Nobody can have it any more.
  record MessageExpired(long key, MessageContent content) implements MessageEvent {}

  /// @param key of this partition: tells the order in which subscriptions were opened
  record SubscriptionCreated(long key, Waiting waiting) implements MessageEvent {}

  /// The message's time to live has passed, but a delayed instance may still need it.
  ///
  /// @param reviewAtMs when it expires, unless that is still so; epoch milliseconds
  record MessageRetained(long key, long reviewAtMs) implements MessageEvent {}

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
  ///
  /// @param key of its row on this partition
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

  /// A row has left or reached this partition with its slot. These events have no records.
  sealed interface Moved extends MessageEvent {}

  /// A buffered message is on its way to the new owner of its slot.
  record MessageLeft(long key) implements Moved {}

  /// A buffered message has come from the former owner of its slot.
  ///
  /// @param key of its row on this partition
  record MessageArrived(long key, long messageKey, MessageContent content, List<String> takers)
      implements Moved {}

  /// A subscription is on its way to the new owner of its slot.
  ///
  /// @param key of its row on this partition
  record SubscriptionLeft(long key) implements Moved {}

  /// A subscription has come from the former owner of its slot.
  ///
  /// @param key of its row on this partition
  record SubscriptionArrived(long key, MovedSubscription subscription) implements Moved {}

  /// A message in the queue of such a subscription has come.
  ///
  /// @param key always -1
  record QueuedArrived(long key, long subscriptionKey, QueuedMessage message) implements Moved {}

  /// An instance that was not started here holds the start lock of a correlation key.
  ///
  /// @param key of the copy's row
  record StartLockCopied(long key, StartLockTable.Subject subject, long processInstanceKey)
      implements Moved {}

  /// The copy of a start lock was released, or has left with its slot.
  record StartLockDropped(long key) implements Moved {}
}
