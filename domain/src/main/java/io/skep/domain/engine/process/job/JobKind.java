package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Numbered;

/// The kind of a job.
public enum JobKind implements Numbered {
  /// The work of an element.
  BPMN_ELEMENT(1),
  /// Something that listens to an element's beginning.
  START_LISTENER(2),
  /// Something that listens to an element's end.
  END_LISTENER(3),
  /// Something that listens to a step of a task for people.
  CREATING_LISTENER(4),
  ASSIGNING_LISTENER(5),
  UPDATING_LISTENER(6),
  COMPLETING_LISTENER(7),
  CANCELING_LISTENER(8),
  /// What is next in an ad-hoc sub-process.
  AD_HOC_SUB_PROCESS(9),
  /// Something that is told before a multi-instance activity reads its list.
  BEFORE_ALL_LISTENER(10),
  /// Something that listens to a process instance that is terminated.
  CANCEL_LISTENER(11);

  public static final JobKind[] ALL = values();

  private final int number;

  JobKind(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// Whether it listens to an element.
  public boolean isListener() {
    return switch (this) {
      case START_LISTENER, END_LISTENER, BEFORE_ALL_LISTENER, CANCEL_LISTENER -> true;
      case BPMN_ELEMENT,
          AD_HOC_SUB_PROCESS,
          CREATING_LISTENER,
          ASSIGNING_LISTENER,
          UPDATING_LISTENER,
          COMPLETING_LISTENER,
          CANCELING_LISTENER ->
          false;
    };
  }

  /// Whether it listens to a task for people.
  public boolean isTaskListener() {
    return switch (this) {
      case BPMN_ELEMENT,
          AD_HOC_SUB_PROCESS,
          START_LISTENER,
          END_LISTENER,
          BEFORE_ALL_LISTENER,
          CANCEL_LISTENER ->
          false;
      case CREATING_LISTENER,
          ASSIGNING_LISTENER,
          UPDATING_LISTENER,
          COMPLETING_LISTENER,
          CANCELING_LISTENER ->
          true;
    };
  }

  /// The name that clients have for it, which all execution listeners share, and all task
  /// listeners.
  public String category() {
    if (isListener()) return "EXECUTION_LISTENER";
    return isTaskListener() ? "TASK_LISTENER" : name();
  }
}
