package io.skep.domain.view;

/// The state of a user task.
public enum UserTaskState implements Choice {
  CREATING(0),
  CREATED(1),
  ASSIGNING(2),
  UPDATING(3),
  COMPLETING(4),
  COMPLETED(5),
  CANCELING(6),
  CANCELED(7),
  FAILED(8);

  private final int number;

  UserTaskState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
