package io.skep.adapter.connector.webhook;

import io.skep.http.Problem;

/// A webhook cannot take a request, and the fault is not the sender's. The message is for
/// operators.
final class Unusable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isTransient;

  /// For what stays until the model or the configuration is changed.
  Unusable(String message) {
    this(message, false);
  }

  private Unusable(String message, boolean isTransient) {
    super(message, null, false, false);
    this.isTransient = isTransient;
  }

  /// For what may pass by itself.
  static Unusable forNow(String message) {
    return new Unusable(message, true);
  }

  /// The response to the sender, who is not authenticated yet.
  Problem problem() {
    return isTransient
        ? Problem.of(
            503, "Expected to check the request, but that is not possible now: try again later")
        : Problem.of(
            500,
            "Expected a working webhook, but this one is misconfigured: see the gateway's log");
  }
}
