package io.skep.adapter.rest.http;

import io.skep.http.Problem;
import io.skep.port.in.session.SignInException;

/// Translates why a sign-in or a session is not accepted.
public final class SessionProblems {
  private SessionProblems() {}

  public static Problem of(SignInException refusal) {
    String detail = refusal.getMessage();
    return switch (refusal.reason()) {
      case INVALID -> Problem.invalid(detail);
      // No scheme that would open the browser's own dialogue.
      case UNKNOWN -> new Problem(401, "UNAUTHORIZED", detail).with("www-authenticate", "Session");
      case FORGED -> new Problem(403, "FORBIDDEN", detail);
      case UNAVAILABLE -> new Problem(503, "UNAVAILABLE", detail);
    };
  }
}
