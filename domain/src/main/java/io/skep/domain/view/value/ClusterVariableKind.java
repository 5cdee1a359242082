package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// Whether references to secrets in a cluster variable are resolved.
public enum ClusterVariableKind implements Choice {
  JSON(0),
  SECRET_REFERENCE(1);

  private final int number;

  ClusterVariableKind(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
