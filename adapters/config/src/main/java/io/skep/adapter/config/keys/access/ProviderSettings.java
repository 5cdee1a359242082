package io.skep.adapter.config.keys.access;

import static io.skep.adapter.config.keys.access.AuthenticationKeys.AUTHORIZATIONS;

import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.caller.Role;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes the settings of one identity provider of Camunda's keys and of `skep.access.oidc.*`, which
/// go over those of the plain provider.
public final class ProviderSettings {
  private final ProviderConfiguration provider;
  private final Configuration configuration;

  /// Whether `skep.access.oidc.issuer` names it.
  private final boolean isSkeps;

  private record Said<T>(String key, T value) {}

  public ProviderSettings(ProviderConfiguration provider) {
    this.provider = provider;
    configuration = provider.configuration();
    isSkeps = provider.isPlain() && AccessKeys.hasIssuer(configuration);
  }

  /// Whether the defaults of `skep.access.oidc.*` hold, by which each token may work. These are the
  /// configurations that started before there were authorizations: an upgrade changes nothing for
  /// their tokens.
  public boolean hasSkepsDefaults() {
    Boolean hasAuthorizations = configuration.of(AUTHORIZATIONS);
    if (isSkeps) return !Boolean.TRUE.equals(hasAuthorizations);
    return provider.isPlain()
        && Boolean.FALSE.equals(hasAuthorizations)
        && !provider.of(AuthenticationKeys.ISSUER, "").isEmpty();
  }

  /// @throws IllegalArgumentException if a value makes no sense; the message names the key
  IdentityProvider read() {
    Said<List<String>> audiences =
        first(skeps(AccessKeys.AUDIENCE), shadowed(AuthenticationKeys.AUDIENCES));
    List<String> usual =
        isSkeps || hasSkepsDefaults() ? configuration.of(AccessKeys.AUDIENCE) : List.of();
    String more = provider.name(AuthenticationKeys.MORE_KEYS);
    return new IdentityProvider(
        provider.id(),
        address(first(skeps(AccessKeys.ISSUER), camundas(AuthenticationKeys.ISSUER))),
        address(first(skeps(AccessKeys.KEYS), shadowed(AuthenticationKeys.KEYS))),
        provider.of(AuthenticationKeys.MORE_KEYS, List.of()).stream()
            .map(each -> address(more, each))
            .toList(),
        audiences == null ? usual : audiences.value(),
        provider.of(AuthenticationKeys.CLOCK_SKEW),
        claims(),
        roles(),
        hasSkepsDefaults());
  }

  private Claims claims() {
    ClaimPath name =
        path(first(skeps(AccessKeys.NAME_CLAIM), shadowed(AuthenticationKeys.NAME_CLAIM)));
    return new Claims(
        name == null ? ClaimPath.parse("sub") : name,
        path(first(skeps(AccessKeys.CLIENT_CLAIM), camundas(AuthenticationKeys.CLIENT_CLAIM))),
        provider.of(AuthenticationKeys.PREFER_NAME),
        provider.of(SignInKeys.CLI_CLIENT_ID),
        path(first(skeps(AccessKeys.GROUPS_CLAIM), camundas(AuthenticationKeys.GROUPS_CLAIM))),
        path(skepsOrDefault(AccessKeys.ROLES_CLAIM)),
        path(skepsOrDefault(AccessKeys.TENANTS_CLAIM)));
  }

  private Set<Role> roles() {
    Said<String> roles = skepsOrDefault(AccessKeys.ROLES);
    if (roles != null) return AccessKeys.roles(AccessKeys.ROLES, roles.value());
    return configuration.of(AUTHORIZATIONS, true) ? Set.of() : Set.of(Role.ADMINISTER);
  }

  private <T> @Nullable Said<T> skeps(Key<T> key) {
    return provider.isPlain() && configuration.isSet(key)
        ? said(key.name(), configuration.of(key))
        : null;
  }

  private @Nullable Said<String> skepsOrDefault(Key<String> key) {
    boolean counts = hasSkepsDefaults() || (provider.isPlain() && configuration.isSet(key));
    return counts ? new Said<>(key.name(), configuration.of(key)) : null;
  }

  private <T> @Nullable Said<T> camundas(Key<T> key) {
    return said(provider.name(key), provider.of(key));
  }

  /// A key that has no effect with `skep.access.oidc.issuer`.
  private <T> @Nullable Said<T> shadowed(Key<T> key) {
    return isSkeps ? null : camundas(key);
  }

  private static <T> @Nullable Said<T> said(String key, @Nullable T value) {
    return value == null || value.equals("") || value.equals(List.of())
        ? null
        : new Said<>(key, value);
  }

  private static <T> @Nullable Said<T> first(@Nullable Said<T> one, @Nullable Said<T> other) {
    return one == null ? other : one;
  }

  private static @Nullable ClaimPath path(@Nullable Said<String> said) {
    if (said == null) return null;
    try {
      return ClaimPath.parse(said.value());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("%s (%s)".formatted(e.getMessage(), said.key()), e);
    }
  }

  private static @Nullable URI address(@Nullable Said<String> said) {
    return said == null ? null : address(said.key(), said.value());
  }

  private static URI address(String key, String text) {
    if (text.matches("https?://[^\\s]+")) return URI.create(text);
    throw new IllegalArgumentException(
        "%s must be an address such as https://login.example.com/realms/skep, but it is '%s'"
            .formatted(key, text));
  }
}
