package io.skep.adapter.access.session;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.PrivateKeyJWT;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.skep.adapter.access.ProviderConnections;
import io.skep.adapter.access.RareWarning;
import io.skep.adapter.access.SignInSettings.Assertion;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Endpoints;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.Clock;
import java.io.IOException;
import java.net.URI;
import java.security.interfaces.ECKey;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The calls that a gateway makes to an identity provider as its client. They wait for it, and
/// throw [SignInException]: `UNKNOWN` if it says no, `UNAVAILABLE` if it says nothing of use.
final class ProviderCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderCalls.class);
  private static final int TIMEOUT_MS = 10_000;
  private static final int MAX_CALLS = 256;
  private static final long DISCOVERY_NANOS = 3_600_000_000_000L;

  private final Client client;
  private final @Nullable URI issuer;
  private final RareWarning refusedUserInfo;
  private final Semaphore calls = new Semaphore(MAX_CALLS);
  private volatile @Nullable Discovered discovered;

  private record Discovered(Endpoints endpoints, long atNanos) {}

  /// @param issuer `null` only if the client's endpoints are enough
  ProviderCalls(Client client, @Nullable URI issuer, Clock clock) {
    refusedUserInfo = new RareWarning(LOG::warn, clock);
    this.client = client;
    this.issuer = issuer;
  }

  /// Those for authorization and tokens are there.
  Endpoints endpoints() {
    if (client.endpoints().isEnough() || issuer == null) return client.endpoints();
    Discovered last = discovered;
    if (last != null && System.nanoTime() - last.atNanos() < DISCOVERY_NANOS)
      return last.endpoints();
    Endpoints found;
    try {
      found = discover(issuer);
    } catch (SignInException e) {
      if (last == null) throw e;
      found = last.endpoints();
    }
    discovered = new Discovered(found, System.nanoTime());
    return found;
  }

  private Endpoints discover(URI issuer) {
    URI page =
        URI.create(issuer.toString().replaceAll("/+$", "") + "/.well-known/openid-configuration");
    try {
      HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, page));
      response.ensureStatusCode(200);
      Map<String, Object> json = response.getBodyAsJSONObject();
      if (!issuer.toString().equals(json.get("issuer")))
        throw new ParseException(
            "it names the issuer '%s' instead of '%s'".formatted(json.get("issuer"), issuer));
      var found =
          new Endpoints(
              address(json, "authorization_endpoint"),
              address(json, "token_endpoint"),
              address(json, "userinfo_endpoint"),
              address(json, "end_session_endpoint"));
      Endpoints all = client.endpoints().or(found);
      if (!all.isEnough()) throw new ParseException("it has no sign-in endpoints");
      return all;
    } catch (ParseException | IllegalArgumentException e) {
      throw unavailable(page, e.getMessage());
    }
  }

  private static @Nullable URI address(Map<String, Object> json, String name) {
    return json.get(name) instanceof String text && text.matches("https?://.+")
        ? URI.create(text)
        : null;
  }

  OIDCTokens tokens(AuthorizationGrant grant) {
    URI address = Objects.requireNonNull(endpoints().token());
    ClientAuthentication proof = proof(address);
    var request =
        proof == null
            ? new TokenRequest.Builder(address, new ClientID(client.id()), grant)
            : new TokenRequest.Builder(address, proof, grant);
    try {
      TokenResponse response = OIDCTokenResponseParser.parse(send(request.build().toHTTPRequest()));
      if (response instanceof OIDCTokenResponse success) return success.getOIDCTokens();
      ErrorObject error = response.toErrorResponse().getErrorObject();
      if (error.getCode() == null)
        throw unavailable(address, "status " + error.getHTTPStatusCode());
      throw refusal(error.getCode(), error.getDescription());
    } catch (ParseException e) {
      // Its message can have the answer, with tokens.
      throw unavailable(address, "it is not a valid token response");
    }
  }

  /// `null` for a public client.
  private @Nullable ClientAuthentication proof(URI address) {
    var id = new ClientID(client.id());
    Assertion assertion = client.assertion();
    if (assertion == null) {
      if (client.secret() == null) return null;
      var secret = new Secret(client.secret());
      return client.postsSecret()
          ? new ClientSecretPost(id, secret)
          : new ClientSecretBasic(id, secret);
    }
    try {
      return new PrivateKeyJWT(
          id,
          address,
          algorithm(assertion),
          assertion.key(),
          assertion.keyId(),
          null,
          new Base64URL(assertion.thumbprint()),
          null);
    } catch (JOSEException e) {
      throw unavailable(address, "the client's assertion cannot be signed: " + e.getMessage());
    }
  }

  private static JWSAlgorithm algorithm(Assertion assertion) {
    if (!(assertion.key() instanceof ECKey key)) return JWSAlgorithm.RS256;
    return switch (key.getParams().getCurve().getField().getFieldSize()) {
      case 384 -> JWSAlgorithm.ES384;
      case 521 -> JWSAlgorithm.ES512;
      default -> JWSAlgorithm.ES256;
    };
  }

  /// Empty if they are not asked for, the provider has no such endpoint, or the endpoint refuses
  /// the token. Entra ID's refuses every token that was issued for an API.
  Map<String, Object> userInfo(AccessToken token) {
    URI address = endpoints().userInfo();
    if (address == null || !client.asksForUserInfo()) return Map.of();
    HTTPResponse response = send(new UserInfoRequest(address, token).toHTTPRequest());
    try {
      response.ensureStatusCode(200);
      return Collections.unmodifiableMap(response.getBodyAsJSONObject());
    } catch (ParseException _) {
      refusedUserInfo.warn(
          "Expected claims as JSON from %s, but got none, with status %d. Users get only the claims of their tokens. If that endpoint does not accept the provider's tokens, set user-info-enabled to false"
              .formatted(address, response.getStatusCode()));
      return Map.of();
    }
  }

  private HTTPResponse send(HTTPRequest request) {
    request.setConnectTimeout(TIMEOUT_MS);
    request.setReadTimeout(TIMEOUT_MS);
    request.setFollowRedirects(false);
    if (!calls.tryAcquire())
      throw new SignInException(
          Reason.UNAVAILABLE,
          "Too many requests are waiting for the identity provider. Try again in a moment");
    try {
      HTTPResponse response = ProviderConnections.send(request);
      if (response.getStatusCode() >= 500 || response.getStatusCode() == 429)
        throw unavailable(request.getURI(), "status " + response.getStatusCode());
      return response;
    } catch (IOException e) {
      throw unavailable(request.getURI(), e.getMessage());
    } finally {
      calls.release();
    }
  }

  /// The provider has said no.
  static SignInException refusal(String code, @Nullable String description) {
    return new SignInException(
        Reason.UNKNOWN,
        "The identity provider has refused the sign-in: %s"
            .formatted(description == null ? code : "%s (%s)".formatted(description, code)));
  }

  private static SignInException unavailable(URI address, @Nullable String why) {
    String message =
        "Expected a response from the identity provider at %s, but: %s".formatted(address, why);
    LOG.warn("{}", message);
    return new SignInException(Reason.UNAVAILABLE, message);
  }
}
