package io.skep.analysis.scenario;

/// Ends a run because a step cannot be taken.
public final class StepFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  StepFailure(String message) {
    super(message, null, false, false);
  }
}
