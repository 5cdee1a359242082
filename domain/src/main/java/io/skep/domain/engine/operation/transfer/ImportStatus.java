package io.skep.domain.engine.operation.transfer;

import io.skep.domain.encoding.Numbered;

/// The result of an import.
public enum ImportStatus implements Numbered {
  IMPORTED(1),
  ALREADY_IMPORTED(2),
  /// A dry run has found no fault.
  IMPORTABLE(3),
  REFUSED(4),
  /// The cluster has not answered, so it may or may not be installed. The engine never says this.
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
