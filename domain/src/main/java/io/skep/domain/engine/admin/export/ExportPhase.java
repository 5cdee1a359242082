package io.skep.domain.engine.admin.export;

import io.skep.domain.encoding.Numbered;

/// Whether exporters run or are paused.
public enum ExportPhase implements Numbered {
  EXPORTING(1),
  /// It is given nothing, and what it has not taken is kept for it.
  PAUSED(2),
  /// It is given records, and what it takes is kept as if it had not taken it.
  SOFT_PAUSED(3),
  /// It is given nothing, and nothing is kept for it.
  DISABLED(4);

  private final int number;

  ExportPhase(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
