package io.skep.adapter.config.keys.access;

import static io.skep.adapter.config.value.ValueType.path;
import static io.skep.adapter.config.value.ValueType.text;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.PersonalDataKeys;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.DirectoryContent;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectorySettings;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Keys for users, tokens and roles. The same for a gateway and for a broker with one in it.
public final class AccessKeys {
  private static final String OIDC = "skep.access.oidc.";

  public static final Key<Path> USERS =
      Key.optional(
          "skep.access.users",
          path(),
          "no authentication is required",
          "Users file: one user and password per line, in the format that `skep user` writes");

  public static final Key<String> ISSUER =
      Key.optional(
          OIDC + "issuer",
          text(),
          "tokens are not accepted",
          "Identity provider whose tokens are accepted, exactly as in the tokens' `iss` claim");

  public static final Key<String> KEYS =
      Key.optional(
          OIDC + "keys",
          text(),
          "discovered from the issuer",
          "URL of the provider's signing keys (its `jwks_uri`)");

  public static final Key<List<String>> AUDIENCE =
      Key.of(
          OIDC + "audience",
          ValueType.names(),
          "zeebe-api",
          "Accepted audiences. A token must have one of them; if it has no `aud` claim, its `client_id` is used");

  public static final Key<String> NAME_CLAIM =
      Key.of(OIDC + "nameClaim", text(), "sub", "Claim that contains the caller's name");

  static final Key<String> CLIENT_CLAIM =
      Key.optional(
          OIDC + "clientIdClaim",
          text(),
          "no token is treated as a client token",
          "Claim that contains the client ID. A token with this claim identifies a client, not a user");

  static final Key<String> GROUPS_CLAIM =
      Key.optional(
          OIDC + "groupsClaim",
          text(),
          "only assigned group memberships apply",
          "Claim that contains the caller's group IDs, used for authorizations and for candidate groups of user tasks");

  static final Key<String> ROLES_CLAIM =
      Key.of(
          OIDC + "rolesClaim",
          text(),
          "roles",
          "Claim that contains the caller's roles (`look`, `work`, `operate`, `administer`), such as `realm_access.roles`");

  static final Key<String> TENANTS_CLAIM =
      Key.of(
          OIDC + "tenantsClaim",
          text(),
          "tenants",
          "Claim that contains the caller's tenants. A token that lists no tenants has access to `<default>`");

  public static final Key<String> ROLES =
      Key.of(
          OIDC + "roles",
          text(),
          "work",
          "Roles granted to every token, in addition to those in its roles claim; set `none` to rely on [authorizations](../secure/access.md). The defaults of this key, `rolesClaim` and `tenantsClaim` do not apply when Camunda's keys enable authorizations");

  static final Key<String> READ_ROLE =
      Key.of(
          "skep.access.monitoring.readRole",
          text(),
          "none",
          "Role that remote callers need to read the Monitoring API, except for its probes: `look`, `work`, `operate`, `administer` or `none`");

  public static final Key<Boolean> TRUST_LOOPBACK =
      Key.of(
              "skep.access.monitoring.trustLoopback",
              ValueType.bool(),
              "true",
              "Whether requests to the Monitoring API from 127.0.0.1 or ::1, without a proxy's headers, need no credentials. Set `false` if a sidecar or proxy runs beside the node. Has no effect without authentication")
          .alias("management.server.trust-loopback", "");

  public static final List<Key<?>> ALL =
      List.of(
          USERS,
          ISSUER,
          KEYS,
          AUDIENCE,
          NAME_CLAIM,
          CLIENT_CLAIM,
          GROUPS_CLAIM,
          ROLES_CLAIM,
          TENANTS_CLAIM,
          ROLES,
          READ_ROLE,
          TRUST_LOOPBACK);

  private AccessKeys() {}

  /// The users, the identity provider and the tenancy that are configured.
  ///
  /// @throws IllegalArgumentException if a value makes no sense; the message names the key
  public static AccessSettings settings(Configuration configuration, GatewayKeys gateway) {
    Path users = configuration.file(USERS);
    List<IdentityProvider> providers = providers(configuration);
    boolean isProtected = AuthenticationKeys.isProtected(configuration);
    var initial = new InitialEntries(configuration);
    DirectoryContent content = initial.content();
    boolean hasOwnRoles =
        users != null || providers.stream().anyMatch(IdentityProvider::hasSkepsDefaults);
    boolean isRequired =
        content.size() > 0
            || configuration.of(AuthenticationKeys.AUTHORIZATIONS, false)
            || (isProtected && !hasOwnRoles);
    return new AccessSettings(
        users,
        hasDirectoryUsers(configuration),
        providers,
        configuration.of(gateway.multiTenancy),
        !isProtected || configuration.of(AuthenticationKeys.AUTHORIZATIONS, true),
        new CopySettings(
            isProtected || users != null || !providers.isEmpty(),
            isRequired,
            content,
            initial.passwords()),
        new DirectorySettings(
            idPattern(configuration), configuration.of(AuthenticationKeys.TENANT_API)),
        PersonalDataKeys.guard(configuration));
  }

  public static boolean hasIssuer(Configuration configuration) {
    return !configuration.of(ISSUER, "").isEmpty();
  }

  /// If only an identity provider authenticates users, a password must not grant access under one
  /// of the provider's user names.
  private static boolean hasDirectoryUsers(Configuration configuration) {
    String method = configuration.of(AuthenticationKeys.METHOD, "");
    if (AuthenticationKeys.asksForTokens(configuration)) return false;
    if (configuration.file(USERS) != null) return true;
    return AuthenticationKeys.isProtected(configuration)
        && (method.equals("basic")
            || !hasIssuer(configuration)
            || !configuration.entries(InitialKeys.USERS).isEmpty());
  }

  private static List<IdentityProvider> providers(Configuration configuration) {
    List<IdentityProvider> providers =
        ProviderConfiguration.all(configuration).stream()
            .map(each -> new ProviderSettings(each).read())
            .toList();
    var issuers = new HashSet<String>();
    var ids = new HashSet<String>();
    for (IdentityProvider provider : providers) {
      if (!issuers.add(provider.issuerName()) || !ids.add(provider.id())) {
        throw new IllegalArgumentException(
            "Each identity provider must have a unique ID and issuer, but '%s' (%s) does not. To accept several audiences, list them under one provider"
                .formatted(provider.id(), provider.issuerName()));
      }
    }
    return providers;
  }

  static Pattern idPattern(Configuration configuration) {
    String text = configuration.of(AuthenticationKeys.ID_PATTERN, "");
    try {
      return text.isEmpty() ? DirectorySettings.DEFAULT.idPattern() : Pattern.compile(text);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "%s must be a regular expression, but it is '%s': %s"
              .formatted(AuthenticationKeys.ID_PATTERN.name(), text, e.getDescription()),
          e);
    }
  }

  /// Returns the role required to read the Monitoring API, or `null` if reading is open to all.
  ///
  /// @throws IllegalArgumentException if the value is invalid; the message names the key
  public static @Nullable Role readRole(Configuration configuration) {
    String text = configuration.of(READ_ROLE);
    EnumSet<Role> roles = roles(READ_ROLE, text);
    if (roles.isEmpty()) return null;
    if (roles.size() > 1)
      throw new IllegalArgumentException(
          "%s must be one role, but it is '%s'".formatted(READ_ROLE.name(), text));
    if (configuration.file(USERS) == null
        && !hasIssuer(configuration)
        && !AuthenticationKeys.isProtected(configuration))
      throw new IllegalArgumentException(
          "Set %s or %s together with %s, or no caller could have the role"
              .formatted(USERS.name(), ISSUER.name(), READ_ROLE.name()));
    return roles.iterator().next();
  }

  static EnumSet<Role> roles(Key<String> key, String text) {
    var roles = EnumSet.noneOf(Role.class);
    for (String name : text.split(",", -1)) {
      if (name.isBlank() || name.strip().equals("none")) continue;
      boolean found = false;
      for (Role role : Role.values())
        if (role.name().equalsIgnoreCase(name.strip())) found = roles.add(role) || found;
      if (!found)
        throw new IllegalArgumentException(
            "%s must contain only look, work, operate, administer or none, but it has '%s'"
                .formatted(key.name(), name.strip()));
    }
    return roles;
  }
}
