package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// What has become of a published message.
public enum MessageState implements Choice {
  /// The message is buffered, and has not been correlated.
  KEPT(0),
  /// The message was correlated to an instance, or started one. It may still be buffered for other
  /// processes.
  CORRELATED(1),
  /// The message's time to live ended before it was correlated.
  EXPIRED(2);

  private final int number;

  MessageState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
