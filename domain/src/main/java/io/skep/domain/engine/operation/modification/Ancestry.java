package io.skep.domain.engine.operation.modification;

import io.skep.domain.encoding.Numbered;

/// Chooses the ancestor scope of an element that takes the place of another.
public enum Ancestry implements Numbered {
  /// In the one that is named, or the only one there is.
  GIVEN(1),

  /// In the innermost one around the former element that can be around the new one.
  INFERRED(2),

  /// In the one that is directly around the former element.
  SOURCE_PARENT(3);

  private final int number;

  Ancestry(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
