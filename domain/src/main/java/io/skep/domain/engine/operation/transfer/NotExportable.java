package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Rejection;

/// Aborts an export. [InstanceExport] catches it and returns a rejection.
final class NotExportable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Rejection.Reason reason;

  /// @param why completes the message "Expected to export ..., but "
  NotExportable(Rejection.Reason reason, String why) {
    super(why, null, false, false);
    this.reason = reason;
  }

  Rejection of(long key) {
    return new Rejection(
        reason, "Expected to export process instance '%d', but %s".formatted(key, getMessage()));
  }
}
