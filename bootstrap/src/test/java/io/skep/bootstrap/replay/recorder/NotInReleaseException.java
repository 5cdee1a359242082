package io.skep.bootstrap.replay.recorder;

/// Ends a scenario at a step that needs something which the release lacks or has not created.
final class NotInReleaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotInReleaseException(String missing) {
    super(missing);
  }
}
