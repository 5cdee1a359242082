package io.skep.adapter.connector.core;

/// Work was broken off because the gateway stops. No failure of a connector, and so nothing that an
/// error expression sees.
public final class StoppedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private StoppedException() {
    super("Expected the gateway to run, but it stops", null, false, false);
  }

  /// Leaves the thread interrupted, so that it waits for nothing else either.
  public static StoppedException ofInterrupt() {
    Thread.currentThread().interrupt();
    return new StoppedException();
  }
}
