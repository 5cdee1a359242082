package io.skep.domain.limit;

/// Thrown if a request exceeds a [Limit]. The client receives the message with the status 400 or
/// INVALID_ARGUMENT.
public final class LimitExceededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LimitExceededException(String message) {
    super(message, null, false, false);
  }
}
