package io.skep.domain.engine.operation.modification;

import io.skep.domain.encoding.Numbered;

/// Chooses the ancestor scope of an element that takes the place of another.
public enum Ancestry implements Numbered {
  /// The ancestor that the instruction names, or else the only possible one.
  GIVEN(1),

  /// The innermost ancestor of the source element that can also contain the target element.
  INFERRED(2),

  /// The direct parent of the source element.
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
