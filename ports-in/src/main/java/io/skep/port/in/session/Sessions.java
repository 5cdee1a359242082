package io.skep.port.in.session;

import io.skep.domain.access.caller.Caller;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sessions of browsers. The browser keeps its session, sealed so that only this cluster's gateways
/// can read or make one.
///
/// All methods but [#ways] may wait for seconds, and throw [SignInException].
public interface Sessions {

  /// How people can sign in.
  record Ways(boolean hasPasswords, boolean hasTokens, List<Provider> providers) {}

  /// An identity provider.
  ///
  /// @param name for people
  /// @param isForBrowsers whether [#depart] takes it
  /// @param issuer `null` if only its endpoints are known
  /// @param cliClientId the public client as which the command line signs in
  record Provider(
      String id,
      String name,
      boolean isForBrowsers,
      @Nullable String issuer,
      String cliClientId,
      List<String> scope) {}

  /// What a browser is given to keep.
  ///
  /// @param sealed of the characters of Base64URL, and dots
  /// @param csrfToken to be sent with each change; the same for the whole session
  /// @param renewInMs after how many milliseconds to call [#renew]
  record Ticket(String sealed, String csrfToken, long renewInMs) {}

  /// What a browser has sent.
  ///
  /// @param csrfToken `null` if there was none
  /// @param isChange whether the request needs that token
  record Presented(String sealed, @Nullable String csrfToken, boolean isChange) {}

  /// The beginning of a sign-in at a provider.
  ///
  /// @param location where the browser goes
  /// @param state by which the provider's answer names the attempt; Base64URL
  /// @param attempt sealed, for the browser to keep until then
  record Departure(String location, String state, String attempt) {}

  /// The end of a sign-in at a provider.
  ///
  /// @param isSecure whether the browser has come back over HTTPS
  record Arrival(Ticket ticket, boolean isSecure) {}

  /// For how many seconds a provider's answer is taken after the departure.
  int ATTEMPT_SECONDS = 900;

  Ways ways();

  /// Who has this session, with the permissions of this moment.
  Caller identify(Presented session);

  Ticket signInWithPassword(String name, String password);

  /// The session ends with the token.
  Ticket signInWithToken(String token);

  /// Begins the authorization-code flow.
  ///
  /// @param baseUrl scheme, host and prefix by which the browser reaches this server
  Departure depart(String providerId, String baseUrl);

  /// Ends the authorization-code flow.
  ///
  /// @param attempt as [#depart] gave it to this browser
  /// @param answer the parameters with which the provider has sent the browser back
  Arrival arrive(String attempt, Map<String, String> answer);

  /// Moves the idle end, and asks the provider again if that is due.
  Ticket renew(Presented session);

  /// Ends a session on all gateways. One that has ended already is no failure.
  ///
  /// @param baseUrl as for [#depart]
  /// @return where the browser signs out of the provider; `null` if nowhere
  @Nullable String signOut(Presented session, String baseUrl);
}
