package io.skep.domain.view.note;

import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.view.field.Choice;

/// What a note is about.
public enum NoteType implements Choice {
  PROCESS_INSTANCE(0),
  INCIDENT(1),
  USER_TASK(2),
  /// The reason why the process instance was canceled.
  CANCELLATION(3);

  private final int number;

  NoteType(int number) {
    this.number = number;
  }

  public static NoteType of(Note.Kind kind) {
    return switch (kind) {
      case INSTANCE -> PROCESS_INSTANCE;
      case INCIDENT -> INCIDENT;
      case TASK -> USER_TASK;
      case CANCELLATION -> CANCELLATION;
    };
  }

  @Override
  public int number() {
    return number;
  }
}
