package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// What an active element waits for.
public enum WaitStateType implements Choice {
  JOB(0),
  USER_TASK(1),
  MESSAGE(2),
  TIMER(3),
  SIGNAL(4),
  CONDITION(5),
  /// An ad-hoc sub-process without active children waits for an activity to be activated.
  AD_HOC_ACTIVATION(6),

  /// A process instance waits for other partitions to report their buffered messages.
  BUFFERED_MESSAGES(7);

  private final int number;

  WaitStateType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
