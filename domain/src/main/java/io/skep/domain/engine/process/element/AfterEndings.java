package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Numbered;

/// The action that a scope takes once its terminated elements have ended. See [Endings].
public enum AfterEndings implements Numbered {
  /// The scope waits for nothing, or for elements that a modification terminated under logic
  /// version 3 or older.
  UNKNOWN(0),
  /// The scope continues as if a token had ended in it: it completes if nothing else is left.
  CONTINUE(1),
  /// An ad-hoc sub-process gives its worker a job.
  ASK_WORKER(2),
  /// The scope is terminated, because a modification has left it empty.
  TERMINATE(3),
  /// The scope completes: a terminate end event or a completion condition has ended the rest.
  COMPLETE(4),
  /// The scope enters the event that interrupted it, or with which it begins.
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
