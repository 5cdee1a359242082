package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// The kind of caller that started a batch operation or performed an audited action.
public enum ActorType implements Choice {
  USER(0),
  CLIENT(1),
  ANONYMOUS(2),
  UNKNOWN(3);

  private final int number;

  ActorType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
