package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Numbered;

/// The scope that gets the variables which are set on a user task.
public enum VariableScoping implements Numbered {
  /// Each variable goes to the nearest scope that already has it.
  MERGED(1),
  /// All variables go to the task's own scope.
  LOCAL(2);

  static final VariableScoping[] ALL = values();

  private final int number;

  VariableScoping(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
