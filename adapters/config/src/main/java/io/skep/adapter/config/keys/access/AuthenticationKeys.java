package io.skep.adapter.config.keys.access;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.choice;
import static io.skep.adapter.config.value.ValueType.text;
import static io.skep.adapter.config.value.ValueType.texts;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.KeyGroup;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.value.ValueType;
import java.time.Duration;
import java.util.List;

/// Camunda's keys for who has to say who they are, and how.
public final class AuthenticationKeys {
  private static final String PREFIX = "camunda.security.authentication.";
  public static final String OIDC = PREFIX + "oidc.";

  /// Is set for whatever else asks for a protected API, once the configuration is read.
  public static final Key<Boolean> UNPROTECTED =
      Key.optional(
          PREFIX + "unprotected-api",
          bool(),
          "`false` if a method, a provider, authorizations, initial users or tenants, or a profile such as `identity-auth` is configured, otherwise `true`",
          "If `false`, callers must authenticate. If `true`, the other keys in this section"
              + " have no effect, but `skep.access.*` still applies");

  public static final Key<String> METHOD =
      Key.optional(
          PREFIX + "method",
          choice("basic", "oidc", "none"),
          "`basic`, unless `skep.access.oidc.issuer` is set and there are no initial users",
          "How callers of a protected API authenticate: with a username and password, or with a token");
  public static final Key<Boolean> AUTHORIZATIONS =
      Key.optional(
          "camunda.security.authorizations.enabled",
          bool(),
          "`true` if the API is protected",
          "If `false`, every authenticated caller has all permissions, [except callers that have Skep's roles](authentication.md#disabling-authorizations)");
  public static final Key<Boolean> TENANT_API =
      Key.of(
          "camunda.security.multi-tenancy.api-enabled",
          bool(),
          "true",
          "If `false`, requests to the endpoints under `/v2/tenants` are rejected");
  public static final Key<String> ID_PATTERN =
      Key.optional(
          "camunda.security.id-validation-pattern",
          text(),
          "`[a-zA-Z0-9_~@.+-]+`",
          "Regular expression that the IDs of new users, roles and mapping rules must match");

  public static final Key<String> ISSUER =
      Key.optional(
          OIDC + "issuer-uri",
          text(),
          "none",
          "Identity provider whose tokens are accepted, exactly as in the tokens' `iss` claim");
  public static final Key<String> KEYS =
      Key.optional(
          OIDC + "jwk-set-uri",
          text(),
          "discovered from the issuer",
          "URL of the provider's signing keys. Without `issuer-uri`, a token signed with these keys can have any issuer");
  public static final Key<List<String>> MORE_KEYS =
      Key.optional(
          OIDC + "additional-jwk-set-uris",
          texts(),
          "none",
          "Additional URLs of the provider's signing keys");
  public static final Key<List<String>> AUDIENCES =
      Key.optional(
          OIDC + "audiences",
          texts(),
          "any; `zeebe-api` for [tokens with Skep's roles](authentication.md#disabling-authorizations)",
          "Accepted audiences. A token must have one of them");
  public static final Key<String> NAME_CLAIM =
      Key.optional(
          OIDC + "username-claim",
          text(),
          "`sub`",
          "[Claim](../secure/security.md#openid-connect-tokens) that contains the username");
  public static final Key<String> CLIENT_CLAIM =
      Key.optional(
          OIDC + "client-id-claim",
          text(),
          "no token is treated as a client token",
          "Claim that contains the client ID");
  public static final Key<Boolean> PREFER_NAME =
      Key.of(
          OIDC + "prefer-username-claim",
          bool(),
          "false",
          "Whether a token with both a username and a client ID identifies the user");
  public static final Key<String> GROUPS_CLAIM =
      Key.optional(
          OIDC + "groups-claim",
          text(),
          "only assigned group memberships apply",
          "Claim that contains the caller's group IDs. These replace the groups to which the caller is assigned");
  public static final Key<Duration> CLOCK_SKEW =
      Key.of(
          OIDC + "clock-skew",
          ValueType.duration(Duration.ZERO),
          "1m",
          "Allowed clock skew: how long a token is accepted before it becomes valid and after it expires");

  public static final List<Key<?>> OF_PROVIDER =
      List.of(
          ISSUER,
          KEYS,
          MORE_KEYS,
          AUDIENCES,
          NAME_CLAIM,
          CLIENT_CLAIM,
          PREFER_NAME,
          GROUPS_CLAIM,
          CLOCK_SKEW);

  public static final List<Key<?>> ALL =
      Lists.concat(
          List.of(UNPROTECTED, METHOD, AUTHORIZATIONS, TENANT_API, ID_PATTERN), OF_PROVIDER);

  /// Without its fields, which [#providers] adds.
  public static final KeyGroup PROVIDERS =
      new KeyGroup(
          PREFIX + "providers.oidc",
          false,
          List.of(),
          "Additional identity providers, each with the same keys as `camunda.security.authentication.oidc`");

  private AuthenticationKeys() {}

  /// The group of further providers, with a field for each of the keys that is the plain
  /// provider's.
  public static KeyGroup providers(List<Key<?>> keys) {
    List<Key<?>> fields =
        keys.stream()
            .filter(key -> key.name().startsWith(OIDC))
            .<Key<?>>map(AuthenticationKeys::asField)
            .toList();
    return new KeyGroup(PROVIDERS.name(), false, fields, PROVIDERS.description());
  }

  static <T> Key<T> asField(Key<T> key) {
    return key.named(key.name().substring(OIDC.length()));
  }

  /// Whether Camunda's keys have callers say who they are.
  public static boolean isProtected(Configuration configuration) {
    return !configuration.of(UNPROTECTED, true);
  }

  static boolean asksForTokens(Configuration configuration) {
    return isProtected(configuration) && configuration.of(METHOD, "").equals("oidc");
  }
}
