package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Numbered;

/// Where an element instance is in its life.
public enum ElementState implements Numbered {
  /// Entered; its inputs are not in place yet, or an incident holds it there.
  ACTIVATING(1),
  ACTIVATED(2),
  /// Its work is done; its outputs are not in place yet, or an incident holds it there.
  COMPLETING(3),
  /// It has to end before its work is done, and waits for what lives in it.
  TERMINATING(4);

  public static final ElementState[] ALL = values();

  private final int number;

  ElementState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
