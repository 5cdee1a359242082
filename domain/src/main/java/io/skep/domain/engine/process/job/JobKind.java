package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.Numbered;

/// The purpose of a job: the work of an element, a listener, or the choice of ad-hoc activities.
public enum JobKind implements Numbered {
  /// The work of an element.
  BPMN_ELEMENT(1),
  /// An execution listener that runs when an element starts.
  START_LISTENER(2),
  /// An execution listener that runs when an element completes.
  END_LISTENER(3),
  /// A task listener of a user task, as are the next four kinds.
  CREATING_LISTENER(4),
  ASSIGNING_LISTENER(5),
  UPDATING_LISTENER(6),
  COMPLETING_LISTENER(7),
  CANCELING_LISTENER(8),
  /// The choice of the next activities in an ad-hoc sub-process.
  AD_HOC_SUB_PROCESS(9),
  /// An execution listener that runs before a multi-instance activity evaluates its input
  /// collection.
  BEFORE_ALL_LISTENER(10),
  /// An execution listener that runs when a process instance is terminated.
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

  /// Whether this is an execution listener.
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

  /// Whether this is a task listener.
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

  /// The kind as clients see it. All execution listeners share one name, as do all task listeners.
  public String category() {
    if (isListener()) return "EXECUTION_LISTENER";
    return isTaskListener() ? "TASK_LISTENER" : name();
  }
}
