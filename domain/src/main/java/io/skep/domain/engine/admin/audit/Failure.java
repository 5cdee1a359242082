package io.skep.domain.engine.admin.audit;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.kernel.audit.Act;

/// Why an [Act] had no effect.
public enum Failure implements Numbered {
  INVALID_STATE(1),
  FORBIDDEN(2),
  UNAUTHENTICATED(3);

  private final int number;

  Failure(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
