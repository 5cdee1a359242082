package io.skep.domain.view.value;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.view.field.Choice;

/// The event that the job of a listener was created for; UNSPECIFIED for other jobs.
public enum JobListenerEventType implements Choice {
  UNSPECIFIED(0),
  START(1),
  END(2),
  CREATING(3),
  ASSIGNING(4),
  UPDATING(5),
  COMPLETING(6),
  CANCELING(7),
  BEFORE_ALL(8),
  CANCEL(9);

  private final int number;

  JobListenerEventType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static JobListenerEventType of(JobKind kind) {
    return switch (kind) {
      case BPMN_ELEMENT, AD_HOC_SUB_PROCESS -> UNSPECIFIED;
      case START_LISTENER -> START;
      case END_LISTENER -> END;
      case BEFORE_ALL_LISTENER -> BEFORE_ALL;
      case CANCEL_LISTENER -> CANCEL;
      case CREATING_LISTENER -> CREATING;
      case ASSIGNING_LISTENER -> ASSIGNING;
      case UPDATING_LISTENER -> UPDATING;
      case COMPLETING_LISTENER -> COMPLETING;
      case CANCELING_LISTENER -> CANCELING;
    };
  }
}
