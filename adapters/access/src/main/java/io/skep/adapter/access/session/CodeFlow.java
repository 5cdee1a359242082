package io.skep.adapter.access.session;

import static io.skep.adapter.access.SignInSettings.CALLBACK;

import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.access.ConfiguredAccess;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.adapter.access.session.Session.Grant;
import io.skep.domain.access.caller.Principal;
import io.skep.port.in.Access;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.Clock;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// OpenID Connect's authorization-code flow with one provider, with PKCE, state and nonce. Methods
/// may wait for the provider, and throw [SignInException].
final class CodeFlow {
  /// Claims that describe the token and not the user. A cookie has little room.
  private static final Set<String> OF_THE_TOKEN =
      Set.of(
          "exp",
          "iat",
          "nbf",
          "jti",
          "nonce",
          "at_hash",
          "c_hash",
          "s_hash",
          "auth_time",
          "sid",
          "session_state",
          "allowed-origins",
          "picture",
          "aio",
          "rh",
          "uti");

  /// Of a token whose provider does not say how long it lasts.
  private static final long USUAL_LIFETIME_MS = 300_000;

  private final IdentityProvider provider;
  private final Client client;
  private final Scope scope = new Scope("openid");
  private final Map<String, String> parameters;
  private final Access access;
  private final Clock clock;
  private final ProviderCalls calls;
  private final IdTokens idTokens;

  CodeFlow(
      IdentityProvider provider,
      Client client,
      Registration registration,
      ConfiguredAccess access,
      Clock clock) {
    this.provider = provider;
    this.client = client;
    registration.scope().forEach(scope::add);
    parameters = registration.parameters();
    this.access = access;
    this.clock = clock;
    calls = new ProviderCalls(client, provider.issuer(), clock);
    idTokens = new IdTokens(provider, client, access.tokens(provider.id()).keys(), clock);
  }

  Attempt begin(String baseUrl) {
    return Attempt.begin(provider.id(), redirectUri(baseUrl), clock.nowMs());
  }

  private String redirectUri(String baseUrl) {
    String address = client.redirectUri().replace(SignInSettings.BASE_URL, baseUrl);
    try {
      if (URI.create(address).isAbsolute()) return address;
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new SignInException(
        Reason.INVALID,
        "Expected a valid redirect URI, but the request's headers give '%s'. Set redirect-uri"
            .formatted(address));
  }

  /// Where the browser signs in.
  String location(Attempt attempt) {
    var request =
        new AuthenticationRequest.Builder(
            ResponseType.CODE, scope, new ClientID(client.id()), URI.create(attempt.redirectUri()));
    parameters.forEach(request::customParameter);
    return request
        .endpointURI(calls.endpoints().authorization())
        .state(new State(attempt.state()))
        .nonce(new Nonce(attempt.nonce()))
        .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
        .build()
        .toURI()
        .toString();
  }

  /// @param answer whose state is that of the attempt
  Grant redeem(Attempt attempt, Map<String, String> answer) {
    // RFC 9207: no provider may pass off another's code as its own.
    String issuer = answer.get("iss");
    if (issuer != null) idTokens.checkIssuer("a response", issuer);
    String error = answer.get("error");
    if (error != null) throw ProviderCalls.refusal(error, answer.get("error_description"));
    String code = answer.getOrDefault("code", "");
    if (code.isBlank())
      throw unknown("Expected an authorization code from the identity provider, but got none");
    OIDCTokens tokens =
        calls.tokens(
            new AuthorizationCodeGrant(
                new AuthorizationCode(code),
                URI.create(attempt.redirectUri()),
                new CodeVerifier(attempt.verifier())));
    JWT idToken = tokens.getIDToken();
    if (idToken == null)
      throw unknown("Expected an ID token from the identity provider, but got none");
    Map<String, Object> identity = idTokens.verify(idToken, attempt.nonce()).toJSONObject();
    return grant(tokens, KeptIdTokens.of(idToken), identity, userInfo(tokens, identity), null);
  }

  /// Asks the provider whether the sign-in still holds, and what it says of the user now.
  ///
  /// @param former has a refresh token
  Grant refresh(Grant former) {
    OIDCTokens tokens =
        calls.tokens(new RefreshTokenGrant(new RefreshToken(former.refreshToken())));
    String idToken = former.idToken();
    Map<String, Object> identity = KeptIdTokens.identity(former);
    if (tokens.getIDToken() != null) {
      Object subject = identity.get("sub");
      identity = idTokens.verify(tokens.getIDToken(), null).toJSONObject();
      idToken = KeptIdTokens.of(tokens.getIDToken());
      checkSubject(subject, identity, "the new ID token");
    }
    Map<String, Object> userInfo;
    try {
      userInfo = userInfo(tokens, identity);
    } catch (SignInException e) {
      if (e.reason() != Reason.UNAVAILABLE) throw e;
      // The former refresh token may be used up, so this cannot be tried again.
      userInfo = new LinkedHashMap<>(former.principal().claims());
      userInfo.keySet().removeAll(identity.keySet());
    }
    return grant(tokens, idToken, identity, userInfo, former.refreshToken());
  }

  private Map<String, Object> userInfo(OIDCTokens tokens, Map<String, Object> identity) {
    Map<String, Object> userInfo = calls.userInfo(tokens.getAccessToken());
    if (!userInfo.isEmpty()) checkSubject(identity.get("sub"), userInfo, "userinfo");
    return userInfo;
  }

  private static void checkSubject(
      @Nullable Object subject, Map<String, Object> claims, String what) {
    if (!Objects.equals(subject, claims.get("sub")))
      throw unknown(
          "Expected %s to identify the same user, but it identifies another".formatted(what));
  }

  /// The access token's claims take precedence, so that the user has the same identity here as with
  /// that token in a header.
  private Grant grant(
      OIDCTokens tokens,
      String idToken,
      Map<String, Object> identity,
      Map<String, Object> userInfo,
      @Nullable String formerRefreshToken) {
    var claims = new LinkedHashMap<>(identity);
    claims.putAll(userInfo);
    claims.putAll(idTokens.claimsOf(tokens.getAccessToken().getValue(), identity.get("iss")));
    claims.keySet().removeAll(OF_THE_TOKEN);
    Principal principal;
    try {
      principal = access.principalOf(provider.issuerName(), claims);
    } catch (IllegalArgumentException e) {
      throw unknown(String.valueOf(e.getMessage()));
    }
    long nowMs = clock.nowMs();
    long seconds = Math.min(tokens.getAccessToken().getLifetime(), Integer.MAX_VALUE);
    long lifetimeMs = seconds > 0 ? seconds * 1_000 : USUAL_LIFETIME_MS;
    return new Grant(
        provider.id(),
        principal,
        idToken,
        tokens.getRefreshToken() == null ? formerRefreshToken : tokens.getRefreshToken().getValue(),
        nowMs + lifetimeMs * 3 / 4,
        nowMs + lifetimeMs);
  }

  /// Where the browser signs out; `null` if it does not.
  @Nullable String signOutLocation(Grant grant, String baseUrl) {
    URI address = client.signsOutAtProvider() ? calls.endpoints().endSession() : null;
    if (address == null) return null;
    String callback = redirectUri(baseUrl);
    String base =
        callback.endsWith(CALLBACK)
            ? callback.substring(0, callback.length() - CALLBACK.length())
            : baseUrl;
    return new LogoutRequest(
            address,
            KeptIdTokens.token(grant),
            null,
            new ClientID(client.id()),
            URI.create(base + "/post-logout"),
            null,
            null)
        .toURI()
        .toString();
  }

  private static SignInException unknown(String message) {
    return new SignInException(Reason.UNKNOWN, message);
  }
}
