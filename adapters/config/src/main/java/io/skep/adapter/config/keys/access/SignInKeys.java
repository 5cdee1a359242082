package io.skep.adapter.config.keys.access;

import static io.skep.adapter.access.SignInSettings.BASE_URL;
import static io.skep.adapter.access.SignInSettings.CALLBACK;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.OIDC;
import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.choice;
import static io.skep.adapter.config.value.ValueType.duration;
import static io.skep.adapter.config.value.ValueType.path;
import static io.skep.adapter.config.value.ValueType.text;
import static io.skep.adapter.config.value.ValueType.texts;

import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.Parameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Keys for signing in with a browser or the command line.
public final class SignInKeys {
  private static final String SESSION = "skep.access.session.";
  private static final String DISCOVERED = "discovered from the issuer";

  static final Key<String> CLIENT_ID =
      optional(
          "client-id",
          "browser sign-in through the provider is disabled",
          "Client ID that gateways use for [browser sign-in](../secure/sign-in.md)");
  static final Key<String> CLIENT_SECRET =
      optional("client-secret", "the client is public", "Client secret");
  static final Key<String> CLIENT_NAME =
      optional(
          "client-name", "the issuer's host", "Name of the provider that the console displays");
  static final Key<String> CLI_CLIENT_ID =
      ofBoth(
          Key.of(
              OIDC + "cli-client-id",
              text(),
              "skep-cli",
              "ID of the public client that `skep login` uses"));
  static final Key<String> REDIRECT_URI =
      optional(
          "redirect-uri",
          "`" + BASE_URL + CALLBACK + "`",
          "URL to which the provider redirects browsers after sign-in. It must lead to `"
              + CALLBACK
              + "`");
  static final Key<List<String>> SCOPE =
      ofBoth(
          Key.of(OIDC + "scope", texts(), "openid,profile", "Scopes to request from the provider"));
  static final Key<Map<String, String>> PARAMETERS =
      ofBoth(
          Key.optional(
              OIDC + "authorize-request.additional-parameters",
              Parameters.TYPE,
              "none",
              "[Additional parameters](../secure/sign-in.md#additional-parameters) of authorization requests, such as `audience`"));
  static final Key<String> AUTHORIZATION_URI =
      optional(
          "authorization-uri",
          DISCOVERED,
          "Authorization endpoint, where browsers sign in. This key and the next three [are ignored](../secure/sign-in.md#provider-endpoints-and-redirect-uri) if `issuer-uri` is set");
  static final Key<String> TOKEN_URI =
      optional("token-uri", DISCOVERED, "Token endpoint, where gateways get tokens");
  static final Key<String> USER_INFO_URI =
      optional(
          "user-info-uri", DISCOVERED, "UserInfo endpoint, where gateways get additional claims");
  static final Key<String> END_SESSION_URI =
      optional(
          "end-session-endpoint-uri", DISCOVERED, "End session endpoint, where browsers sign out");
  static final Key<String> METHOD =
      ofBoth(
          Key.of(
              OIDC + "client-authentication-method",
              choice("client_secret_basic", "client_secret_post", "private_key_jwt"),
              "client_secret_basic",
              "How the client authenticates to the provider"));
  static final Key<Path> KEYSTORE =
      ofBoth(
          Key.optional(
              OIDC + "assertion.keystore.path",
              path(),
              "none",
              "PKCS #12 or JKS key store with the RSA or EC key for `private_key_jwt`"));
  static final Key<String> KEYSTORE_PASSWORD =
      optional("assertion.keystore.password", "none", "Password of the key store");
  static final Key<String> KEY_ALIAS =
      optional(
          "assertion.keystore.key-alias",
          "the only entry of the key store",
          "Alias of the key in the key store");
  static final Key<String> KEY_PASSWORD =
      optional("assertion.keystore.key-password", "the key store password", "Password of the key");
  static final Key<String> ID_TOKEN_ALGORITHM =
      ofBoth(
          Key.optional(
              OIDC + "id-token-algorithm",
              choice(
                  "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"),
              "any public-key algorithm",
              "The only signature algorithm that is accepted for ID tokens"));
  static final Key<Boolean> USER_INFO =
      ofBoth(
          Key.of(
              OIDC + "user-info-enabled",
              bool(),
              "true",
              "Whether claims from the provider's `userinfo` endpoint are added to those of the token"));
  static final Key<Boolean> PROVIDER_LOGOUT =
      ofBoth(
          Key.of(
              OIDC + "idp-logout-enabled",
              bool(),
              "true",
              "Whether signing out of the console also signs out of the provider"));

  static final Key<Duration> IDLE_TIMEOUT =
      Key.of(
          SESSION + "idleTimeout",
          duration(Duration.ofMinutes(1)),
          "1h",
          "Idle timeout of a session. The session ends when no console page has been open for this long");
  static final Key<Duration> MAX_AGE =
      Key.of(
          SESSION + "maxAge",
          duration(Duration.ofMinutes(1)),
          "12h",
          "Maximum lifetime of a session, measured from sign-in");
  static final Key<Boolean> CSRF =
      Key.of(
              "camunda.security.csrf.enabled",
              bool(),
              "true",
              "Whether requests that use a session to change data require the header `X-CSRF-TOKEN`. Cross-site requests are rejected in either case")
          .alias(SESSION + "csrf", "");
  static final Key<Duration> REFRESH_INTERVAL =
      Key.optional(
          "camunda.security.authentication.authentication-refresh-interval",
          duration(Duration.ZERO),
          "any",
          "Has no effect: memberships are read for each request");
  static final Key<Boolean> PERSISTENT =
      Key.optional(
          "camunda.persistent.sessions.enabled",
          bool(),
          "either",
          "Has no effect: every gateway accepts every session, even after a restart");

  public static final List<Key<?>> ALL =
      List.of(
          CLIENT_ID,
          CLIENT_SECRET,
          CLIENT_NAME,
          CLI_CLIENT_ID,
          REDIRECT_URI,
          SCOPE,
          PARAMETERS,
          AUTHORIZATION_URI,
          TOKEN_URI,
          USER_INFO_URI,
          END_SESSION_URI,
          METHOD,
          KEYSTORE,
          KEYSTORE_PASSWORD,
          KEY_ALIAS,
          KEY_PASSWORD,
          ID_TOKEN_ALGORITHM,
          USER_INFO,
          PROVIDER_LOGOUT,
          IDLE_TIMEOUT,
          MAX_AGE,
          CSRF,
          REFRESH_INTERVAL,
          PERSISTENT);

  private SignInKeys() {}

  private static Key<String> optional(String name, String fallback, String description) {
    return ofBoth(Key.optional(OIDC + name, text(), fallback, description));
  }

  /// Also below `skep.access.oidc`, where it does not turn Camunda's keys on.
  private static <T> Key<T> ofBoth(Key<T> key) {
    var name = new StringBuilder("skep.access.oidc.");
    String[] words = key.name().substring(OIDC.length()).split("-", -1);
    name.append(words[0]);
    for (int i = 1; i < words.length; i++)
      name.append(words[i].substring(0, 1).toUpperCase(Locale.ROOT)).append(words[i].substring(1));
    return key.alias(name.toString(), "");
  }

  /// How people sign in, with each provider that is in use.
  ///
  /// @throws IllegalArgumentException if a value makes no sense; the message names the key
  public static SignInSettings settings(Configuration configuration) {
    return new SignInSettings(
        configuration.of(IDLE_TIMEOUT),
        configuration.of(MAX_AGE),
        configuration.of(CSRF),
        ProviderConfiguration.all(configuration).stream()
            .map(provider -> new Registrations(provider).read())
            .toList());
  }
}
