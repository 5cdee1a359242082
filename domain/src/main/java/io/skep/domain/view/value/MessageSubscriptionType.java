package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// The kind of element that waits for a message.
public enum MessageSubscriptionType implements Choice {
  /// An element of a running instance.
  PROCESS_EVENT(0),
  /// A start event of the default version of a process.
  START_EVENT(1);

  private final int number;

  MessageSubscriptionType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
