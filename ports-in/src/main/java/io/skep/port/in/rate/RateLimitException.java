package io.skep.port.in.rate;

/// A tenant has reached its rate limit. The request was not run, and can be repeated in a second.
public final class RateLimitException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// @param message names the tenant, its limit and the configuration key
  public RateLimitException(String message) {
    // Thrown for every request of a flood, so it has no stack trace.
    super(message, null, false, false);
  }
}
