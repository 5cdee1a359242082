package io.skep.domain.engine.operation.dryrun;

import io.skep.domain.encoding.Numbered;

/// The state of a process instance after a dry run of a migration or a modification.
public enum InstanceFate implements Numbered {
  ACTIVE(1),
  SUSPENDED(2),
  /// The instance terminates once its listeners or called instances have finished.
  TERMINATING(3),
  TERMINATED(4),
  COMPLETED(5);

  private final int number;

  InstanceFate(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
