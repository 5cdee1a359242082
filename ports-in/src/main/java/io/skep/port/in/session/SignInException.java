package io.skep.port.in.session;

/// A sign-in or a session is not accepted. The message says why, and has no secrets.
public final class SignInException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Why the request has failed, which determines how the browser reacts.
  public enum Reason {
    /// The request is invalid.
    INVALID,
    /// The credentials or the session do not, or no longer, belong to a known caller.
    UNKNOWN,
    /// A request for a change lacks the session's CSRF token.
    FORGED,
    /// The caller cannot be verified at the moment. An existing session stays valid.
    UNAVAILABLE
  }

  private final Reason reason;

  public SignInException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
