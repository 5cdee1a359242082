package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Numbered;

/// The scope that gets the variables which are set on a user task.
public enum VariableScoping implements Numbered {
  /// Each to the nearest scope that has it.
  MERGED(1),
  /// All to the task itself.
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
