package io.skep.domain.engine.process.message;

import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.json.JsonObject;

/// An instance's waiting for a message, on the partition of the correlation key.
public final class MessageSubscription extends Row {
  /// In place of a message's key while the instance is suspended.
  static final long PAUSED = -1;

  private final long key;
  private Waiting waiting;

  /// The message that is on its way to the instance, 0 if there is none, or [#PAUSED].
  long messageKey;

  /// Of that message, which may have expired when it is refused; `null` if there is none.
  JsonObject variables;

  /// Whether that message has a business id.
  boolean isNarrowed;

  /// Whether the instance waits no longer, but still has to say what became of the message.
  boolean closing;

  MessageSubscription(long key, Waiting waiting) {
    this.key = key;
    this.waiting = waiting;
  }

  /// Given by this partition: tells the order in which subscriptions were opened.
  public long key() {
    return key;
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

  boolean isPaused() {
    return messageKey == PAUSED;
  }

  /// Whether it can take a message now: one at a time.
  public boolean isFree() {
    return messageKey == 0 && !closing;
  }
}
