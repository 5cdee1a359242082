package io.skep.port.in.session;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.session.SignInException.Reason;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The [Sessions] of a server without authentication: refuses every sign-in and session.
public record NoSessions() implements Sessions {
  @Override
  public Ways ways() {
    return new Ways(false, false, List.of());
  }

  @Override
  public Caller identify(Presented session) {
    throw refusal(Reason.UNKNOWN);
  }

  @Override
  public Ticket signInWithPassword(String name, String password) {
    throw refusal(Reason.INVALID);
  }

  @Override
  public Ticket signInWithToken(String token) {
    throw refusal(Reason.INVALID);
  }

  @Override
  public Departure depart(String providerId, String baseUrl) {
    throw refusal(Reason.INVALID);
  }

  @Override
  public Arrival arrive(String attempt, Map<String, String> answer) {
    throw refusal(Reason.INVALID);
  }

  @Override
  public Ticket renew(Presented session) {
    throw refusal(Reason.UNKNOWN);
  }

  @Override
  public @Nullable String signOut(Presented session, String baseUrl) {
    return null;
  }

  private static SignInException refusal(Reason reason) {
    return new SignInException(
        reason,
        "Expected users or an identity provider, but authentication is disabled on this server");
  }
}
