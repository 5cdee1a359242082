package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.Numbered;

/// A place in a process at which the guard compares the two versions of a rollout.
///
/// @param elementId empty for [#INSTANCE]
public record GuardPoint(Kind kind, String elementId) {
  static final GuardPoint INSTANCE = new GuardPoint(Kind.INSTANCE, "");

  /// What an instance does at a point.
  public enum Kind implements Numbered {
    /// It is counted for the rollout. Each of its incidents counts here.
    INSTANCE(1),
    /// It enters the element.
    ENTRY(2),
    /// It runs the element's output mappings or end listeners, which may be long after the entry.
    EXIT(3),
    /// It waits for a worker.
    JOB(4),
    /// It waits for a message or a signal.
    MESSAGE(5);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }

    boolean isWait() {
      return this == JOB || this == MESSAGE;
    }
  }
}
