package io.skep.domain.engine.operation.transfer;

import io.skep.domain.encoding.Numbered;

/// The result of an import.
public enum ImportStatus implements Numbered {
  IMPORTED(1),
  ALREADY_IMPORTED(2),
  /// A dry run found no errors.
  IMPORTABLE(3),
  REFUSED(4),
  /// The cluster did not respond, so the outcome is unknown. The engine never returns this status.
  FAILED(5);

  private final int number;

  ImportStatus(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
