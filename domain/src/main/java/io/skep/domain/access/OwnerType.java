package io.skep.domain.access;

import io.skep.domain.encoding.Numbered;

/// The kinds of owners that an authorization can have.
public enum OwnerType implements Numbered {
  USER(1),
  CLIENT(2),
  GROUP(3),
  ROLE(4),
  MAPPING_RULE(5);

  private final int number;

  OwnerType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
