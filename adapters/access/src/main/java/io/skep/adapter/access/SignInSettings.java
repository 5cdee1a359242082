package io.skep.adapter.access;

import java.net.URI;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Settings of signing in with a browser or the command line.
///
/// @param idleTimeout after which a session ends that is not renewed
/// @param maxAge after which every session ends
/// @param checksCsrf whether changes need the session's token against forgery
/// @param registrations one for each of the providers in [AccessSettings]
public record SignInSettings(
    Duration idleTimeout, Duration maxAge, boolean checksCsrf, List<Registration> registrations) {

  /// Stands for scheme, host and prefix in a redirect address.
  public static final String BASE_URL = "{baseUrl}";

  /// The path to which providers send browsers back.
  public static final String CALLBACK = "/sso-callback";

  public SignInSettings {
    registrations = List.copyOf(registrations);
  }

  /// How Skep is known to an identity provider.
  ///
  /// @param name of the provider, for people
  /// @param parameters added to authorization requests; none of them is one that the flow sets
  /// @param client `null` if browsers do not sign in there
  /// @param cliClientId the public client of the command line
  public record Registration(
      String providerId,
      String name,
      List<String> scope,
      Map<String, String> parameters,
      @Nullable Client client,
      String cliClientId) {}

  /// The client as which gateways sign browsers in. Without secret and assertion it is public.
  ///
  /// @param postsSecret whether the secret is sent in the form (`client_secret_post`) instead of
  ///   the header
  /// @param redirectUri may have [#BASE_URL]; leads to [#CALLBACK]
  /// @param idTokenAlgorithm such as `RS256`; `null` for any with a public key
  /// @param asksForUserInfo whether the claims of the provider's `userinfo` are added
  /// @param signsOutAtProvider whether signing out leads to the provider
  public record Client(
      String id,
      @Nullable String secret,
      boolean postsSecret,
      @Nullable Assertion assertion,
      String redirectUri,
      Endpoints endpoints,
      @Nullable String idTokenAlgorithm,
      boolean asksForUserInfo,
      boolean signsOutAtProvider) {

    /// Without the secret.
    @Override
    public String toString() {
      return id;
    }
  }

  /// What signs the client's assertions (`private_key_jwt`).
  ///
  /// @param key RSA, or EC on the curve P-256, P-384 or P-521
  /// @param keyId by which Keycloak finds the key
  /// @param thumbprint SHA-256 of its certificate in Base64URL, by which Entra does
  public record Assertion(PrivateKey key, String keyId, String thumbprint) {}

  /// A provider's addresses; `null` for one that it lacks, or that is not configured.
  public record Endpoints(
      @Nullable URI authorization,
      @Nullable URI token,
      @Nullable URI userInfo,
      @Nullable URI endSession) {
    public static final Endpoints NONE = new Endpoints(null, null, null, null);

    /// Whether these are enough to sign in.
    public boolean isEnough() {
      return authorization != null && token != null;
    }

    /// These, and the others' where these have none.
    public Endpoints or(Endpoints others) {
      return new Endpoints(
          authorization != null ? authorization : others.authorization,
          token != null ? token : others.token,
          userInfo != null ? userInfo : others.userInfo,
          endSession != null ? endSession : others.endSession);
    }
  }
}
