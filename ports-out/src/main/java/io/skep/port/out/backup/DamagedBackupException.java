package io.skep.port.out.backup;

import java.io.IOException;

/// A file of a backup is missing or damaged in the store. The message names it.
public final class DamagedBackupException extends IOException {
  private static final long serialVersionUID = 1;

  private final boolean isHistorySegment;

  public DamagedBackupException(String message, boolean isHistorySegment) {
    super(message);
    this.isHistorySegment = isHistorySegment;
  }

  /// Whether the file is a segment of the history, or its live file. A restore can continue without
  /// it.
  public boolean isHistorySegment() {
    return isHistorySegment;
  }
}
