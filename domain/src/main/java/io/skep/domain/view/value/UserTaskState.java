package io.skep.domain.view.value;

import io.skep.domain.engine.process.usertask.UserTaskEvent.Step;
import io.skep.domain.view.field.Choice;
import org.jspecify.annotations.Nullable;

/// The state of a user task.
public enum UserTaskState implements Choice {
  CREATING(0),
  CREATED(1),
  ASSIGNING(2),
  UPDATING(3),
  COMPLETING(4),
  COMPLETED(5),
  CANCELING(6),
  CANCELED(7),
  FAILED(8);

  private final int number;

  UserTaskState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// The state of a task after a step, `null` if the step leaves it as it was.
  public static @Nullable UserTaskState after(Step step) {
    return switch (step) {
      case CREATING -> CREATING;
      case CREATED, ASSIGNED, UPDATED, ASSIGNMENT_DENIED, UPDATE_DENIED, COMPLETION_DENIED ->
          CREATED;
      case ASSIGNING -> ASSIGNING;
      case UPDATING -> UPDATING;
      case COMPLETING -> COMPLETING;
      case COMPLETED -> COMPLETED;
      case CANCELING -> CANCELING;
      case CANCELED -> CANCELED;
      case CORRECTED -> null;
    };
  }
}
