package io.skep.domain.view.value;

import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.field.Choice;

/// What a batch operation does to each of its items.
public enum BatchOperationType implements Choice {
  CANCEL_PROCESS_INSTANCE(0),
  RESOLVE_INCIDENT(1),
  MIGRATE_PROCESS_INSTANCE(2),
  MODIFY_PROCESS_INSTANCE(3),
  DELETE_PROCESS_INSTANCE(4),
  DELETE_PROCESS_DEFINITION(5),
  DELETE_DECISION_INSTANCE(6),
  DELETE_DECISION_DEFINITION(7),
  ADD_VARIABLE(8),
  UPDATE_VARIABLE(9),
  SUSPEND_PROCESS_INSTANCE(10),
  RESUME_PROCESS_INSTANCE(11),
  UPDATE_JOB(12),
  RESCHEDULE_TIMER(13),
  TRIGGER_TIMER(14);

  private final int number;

  BatchOperationType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static BatchOperationType of(BatchType type) {
    return switch (type) {
      case CANCEL_PROCESS_INSTANCE -> CANCEL_PROCESS_INSTANCE;
      case RESOLVE_INCIDENT -> RESOLVE_INCIDENT;
      case MIGRATE_PROCESS_INSTANCE -> MIGRATE_PROCESS_INSTANCE;
      case MODIFY_PROCESS_INSTANCE -> MODIFY_PROCESS_INSTANCE;
      case DELETE_PROCESS_INSTANCE -> DELETE_PROCESS_INSTANCE;
      case DELETE_DECISION_INSTANCE -> DELETE_DECISION_INSTANCE;
      case SUSPEND_PROCESS_INSTANCE -> SUSPEND_PROCESS_INSTANCE;
      case RESUME_PROCESS_INSTANCE -> RESUME_PROCESS_INSTANCE;
      case UPDATE_JOB -> UPDATE_JOB;
      case UPDATE_VARIABLE -> UPDATE_VARIABLE;
      case RESCHEDULE_TIMER -> RESCHEDULE_TIMER;
      case TRIGGER_TIMER -> TRIGGER_TIMER;
    };
  }
}
