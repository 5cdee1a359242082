package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Numbered;

/// The action that a scope takes once its terminated elements have ended. See [Endings].
public enum AfterEndings implements Numbered {
  /// It waits for nothing, or for what a modification of logic version 3 or older has terminated.
  UNKNOWN(0),
  /// It goes on as if a token had come to its end in it: it completes if nothing else is left.
  CONTINUE(1),
  /// An ad-hoc sub-process gives its worker a job.
  ASK_WORKER(2),
  /// It is terminated, since a modification has left nothing in it.
  TERMINATE(3),
  /// It completes: a terminate end event or a completion condition has ended the rest.
  COMPLETE(4),
  /// It enters the event that has interrupted it, or with which it begins.
  ENTER_EVENT(5);

  static final AfterEndings[] ALL = values();

  private final int number;

  AfterEndings(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
