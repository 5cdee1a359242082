package io.skep.domain.view.value;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.view.field.Choice;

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
    return valueOf(kind.category());
  }
}
