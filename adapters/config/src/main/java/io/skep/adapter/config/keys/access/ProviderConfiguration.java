package io.skep.adapter.config.keys.access;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import java.util.ArrayList;
import java.util.List;

/// What is configured for one identity provider. Each key below
/// `camunda.security.authentication.oidc` also exists below `authentication.providers.oidc.ID`.
///
/// @param id in lower case and without `-` and `_`; [#PLAIN] for the provider that has none
public record ProviderConfiguration(Configuration configuration, String id, boolean isPlain) {
  public static final String PLAIN = "oidc";

  /// The providers whose tokens are taken. That of `skep.access.oidc.issuer` is the plain one.
  public static List<ProviderConfiguration> all(Configuration configuration) {
    var all = new ArrayList<ProviderConfiguration>();
    var plain = new ProviderConfiguration(configuration, PLAIN, true);
    boolean isCamundas = AuthenticationKeys.asksForTokens(configuration);
    if (AccessKeys.hasIssuer(configuration) || (isCamundas && plain.hasAddress())) all.add(plain);
    if (isCamundas) {
      for (String id : configuration.entries(AuthenticationKeys.PROVIDERS))
        all.add(new ProviderConfiguration(configuration, id, false));
    }
    return all;
  }

  /// This provider's value of a key of the plain provider; `null` if it is not set and has no
  /// default.
  public <T> T of(Key<T> key) {
    return configuration.of(own(key));
  }

  public <T> T of(Key<T> key, T fallback) {
    return configuration.of(own(key), fallback);
  }

  public boolean isSet(Key<?> key) {
    return configuration.isSet(own(key));
  }

  /// What a key is called for this provider.
  public String name(Key<?> key) {
    return own(key).name();
  }

  /// Whether Camunda's configuration keys specify where to find the provider's signing keys.
  public boolean hasAddress() {
    return !of(AuthenticationKeys.ISSUER, "").isEmpty()
        || !of(AuthenticationKeys.KEYS, "").isEmpty();
  }

  private <T> Key<T> own(Key<T> key) {
    if (isPlain) return key;
    return AuthenticationKeys.PROVIDERS.key(id, AuthenticationKeys.asField(key));
  }
}
