package io.skep.domain.engine.process.message;

import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// An instance's waiting for a message, on the partition of the correlation key.
public final class MessageSubscription extends Row {
  /// In place of a message's key while the instance is suspended.
  static final long PAUSED = -1;

  private final long key;
  private final long rowKey;
  private Waiting waiting;

  /// The message that is on its way to the instance, 0 if there is none, or [#PAUSED].
  long messageKey;

  /// Of that message, which may have expired when it is refused; `null` if there is none.
  JsonObject variables;

  /// Whether that message has a business id.
  boolean isNarrowed;

  /// Whether the instance waits no longer, but still has to say what became of the message.
  boolean closing;

  /// The messages behind the one in transit, oldest first. The list is replaced, never changed.
  private List<QueuedMessage> queue = List.of();

  MessageSubscription(long key, long rowKey, Waiting waiting) {
    this.key = key;
    this.rowKey = rowKey;
    this.waiting = waiting;
  }

  /// Given by the partition on which it was opened. Its counter tells the order of opening.
  public long key() {
    return key;
  }

  /// The key of its aggregate, which indexes use. It differs from [#key] if its slot has moved.
  long rowKey() {
    return rowKey;
  }

  MovedSubscription moved() {
    JsonObject inTransit = variables == null ? JsonObject.empty() : variables;
    return new MovedSubscription(key, waiting, messageKey, inTransit, isNarrowed, closing);
  }

  public Waiting waiting() {
    return waiting;
  }

  void migrate(Waiting migrated) {
    waiting = migrated;
  }

  public long messageKey() {
    return messageKey;
  }

  /// The messages that wait behind the one in transit, oldest first.
  public List<QueuedMessage> queue() {
    return queue;
  }

  void enqueue(QueuedMessage message) {
    int at = queue.size();
    while (at > 0 && message.isOlderThan(queue.get(at - 1).messageKey())) at--;
    var longer = new ArrayList<>(queue);
    longer.add(at, message);
    queue = List.copyOf(longer);
  }

  void dequeue(long queuedKey) {
    queue = queue.stream().filter(message -> message.messageKey() != queuedKey).toList();
  }

  /// Whether a message is in transit, and the subscription stays open after it.
  boolean isQueuing() {
    return messageKey > 0 && !closing && !waiting.interrupting();
  }

  boolean isPaused() {
    return messageKey == PAUSED;
  }

  /// Whether it can take a message now: one at a time.
  public boolean isFree() {
    return messageKey == 0 && !closing;
  }
}
