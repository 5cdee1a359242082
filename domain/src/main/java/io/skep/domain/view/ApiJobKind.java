package io.skep.domain.view;

import io.skep.domain.engine.job.JobKind;

/// The kind of a job in records, searches and answers to workers.
public enum ApiJobKind implements Choice {
  BPMN_ELEMENT(0),
  EXECUTION_LISTENER(1),
  TASK_LISTENER(2),
  AD_HOC_SUB_PROCESS(3);

  private final int number;

  ApiJobKind(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static ApiJobKind of(JobKind kind) {
    return switch (kind) {
      case BPMN_ELEMENT -> BPMN_ELEMENT;
      case AD_HOC_SUB_PROCESS -> AD_HOC_SUB_PROCESS;
      case START_LISTENER, END_LISTENER, BEFORE_ALL_LISTENER, CANCEL_LISTENER -> EXECUTION_LISTENER;
      case CREATING_LISTENER,
          ASSIGNING_LISTENER,
          UPDATING_LISTENER,
          COMPLETING_LISTENER,
          CANCELING_LISTENER ->
          TASK_LISTENER;
    };
  }
}
