package io.skep.domain.engine.admin.export;

import io.skep.domain.encoding.Numbered;

/// Whether exporters run or are paused.
public enum ExportPhase implements Numbered {
  EXPORTING(1),
  /// The exporter receives no records, and those that it has not processed are retained.
  PAUSED(2),
  /// The exporter receives records, but they are retained as if it had not processed them.
  SOFT_PAUSED(3),
  /// The exporter receives no records, and none are retained for it.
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
