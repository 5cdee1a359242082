package io.skep.domain.view.value;

import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.view.field.Choice;

/// The state of a batch operation.
public enum BatchOperationState implements Choice {
  CREATED(0),
  ACTIVE(1),
  SUSPENDED(2),
  COMPLETED(3),
  PARTIALLY_COMPLETED(4),
  CANCELED(5),
  FAILED(6);

  private final int number;

  BatchOperationState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static BatchOperationState of(BatchStatus status) {
    return switch (status) {
      case ACTIVE -> ACTIVE;
      case SUSPENDED -> SUSPENDED;
      case CANCELED -> CANCELED;
      case COMPLETED -> COMPLETED;
    };
  }
}
