package io.skep.domain.engine.operation.batch;

import io.skep.domain.encoding.Numbered;

/// What a batch does to each of its items.
public enum BatchType implements Numbered {
  CANCEL_PROCESS_INSTANCE(1),
  RESOLVE_INCIDENT(2),
  MIGRATE_PROCESS_INSTANCE(3),
  MODIFY_PROCESS_INSTANCE(4),
  /// Has the history forget an instance that has ended.
  DELETE_PROCESS_INSTANCE(5),
  /// Has the history forget a decision that was evaluated.
  DELETE_DECISION_INSTANCE(6),
  SUSPEND_PROCESS_INSTANCE(7),
  RESUME_PROCESS_INSTANCE(8),
  UPDATE_JOB(9),
  RESCHEDULE_TIMER(10),
  TRIGGER_TIMER(11);

  private final int number;

  BatchType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
