package io.skep.domain.engine.operation.batch;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.kernel.permission.CommandPermits;

/// What a batch does to each of its items.
public enum BatchType implements Numbered {
  CANCEL_PROCESS_INSTANCE(1),
  RESOLVE_INCIDENT(2),
  MIGRATE_PROCESS_INSTANCE(3),
  MODIFY_PROCESS_INSTANCE(4),
  /// Deletes an ended instance from the history.
  DELETE_PROCESS_INSTANCE(5),
  /// Deletes an evaluated decision from the history.
  DELETE_DECISION_INSTANCE(6),
  SUSPEND_PROCESS_INSTANCE(7),
  RESUME_PROCESS_INSTANCE(8),
  UPDATE_JOB(9),
  RESCHEDULE_TIMER(10),
  TRIGGER_TIMER(11),
  /// Sets a variable for an incident, and can then resolve it.
  UPDATE_VARIABLE(12);

  private final int number;

  BatchType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// The permit that this type of batch requires on the process or decision of each item.
  public Permit itemPermit() {
    return switch (this) {
      case CANCEL_PROCESS_INSTANCE -> CommandPermits.CANCEL_INSTANCE;
      case RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, UPDATE_JOB, UPDATE_VARIABLE ->
          CommandPermits.UPDATE_INSTANCE;
      case MODIFY_PROCESS_INSTANCE, RESCHEDULE_TIMER, TRIGGER_TIMER ->
          CommandPermits.MODIFY_INSTANCE;
      case SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE -> CommandPermits.SUSPEND_INSTANCE;
      case DELETE_PROCESS_INSTANCE ->
          new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.DELETE_PROCESS_INSTANCE);
      case DELETE_DECISION_INSTANCE ->
          new Permit(ResourceType.DECISION_DEFINITION, PermissionType.DELETE_DECISION_INSTANCE);
    };
  }
}
