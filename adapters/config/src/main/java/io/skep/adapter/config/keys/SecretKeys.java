package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.duration;
import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.path;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.port.in.secret.SecretSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Keys for the store of the secrets that models name.
public final class SecretKeys {
  private static final String ENVIRONMENT = "camunda.connector.secret-provider.environment.";

  static final Key<Path> DIRECTORY =
      Key.optional(
          "camunda.secrets.stores.file.default.path",
          path(),
          "no directory",
          "Directory with one file per secret. It takes precedence over the environment");
  static final Key<Boolean> ENABLED =
      Key.optional(
          ENVIRONMENT + "enabled",
          bool(),
          "`true` if `prefix` or `tenantaware` is set",
          "Whether environment variables with the prefix are available as secrets");
  static final Key<String> PREFIX =
      Key.of(
          ENVIRONMENT + "prefix",
          name(),
          "SECRET_",
          "Prefix of the environment variables that hold secrets. Every model can read every variable with this prefix");
  static final Key<Boolean> PER_TENANT =
      Key.of(
          ENVIRONMENT + "tenantaware",
          bool(),
          "false",
          "Whether each tenant has its own secrets, in the variables `SECRET_tenant_NAME` and the files `tenant/NAME`");
  static final Key<Duration> CACHE_TTL =
      Key.of(
          "camunda.secrets.cache.ttl",
          duration(Duration.ZERO),
          "20s",
          "How long a secret is cached before its file is read again");
  static final Key<Integer> CACHE_SIZE =
      Key.of(
          "camunda.secrets.cache.max-size",
          number(0, 100_000),
          "1000",
          "Maximum number of cached secrets");
  static final Key<Boolean> ANONYMOUS =
      Key.of(
          SecretSettings.ANONYMOUS_KEY,
          bool(),
          "false",
          "Whether `POST /v2/secrets/resolve` returns values when authentication is disabled");

  public static final List<Key<?>> ALL =
      List.of(DIRECTORY, ENABLED, PREFIX, PER_TENANT, CACHE_TTL, CACHE_SIZE, ANONYMOUS);

  private SecretKeys() {}

  /// The store that is configured.
  public static SecretSettings settings(Configuration configuration) {
    boolean isImplied = configuration.isSet(PREFIX) || configuration.isSet(PER_TENANT);
    return new SecretSettings(
        configuration.file(DIRECTORY),
        configuration.of(ENABLED, isImplied) ? configuration.of(PREFIX) : null,
        configuration.of(PER_TENANT),
        configuration.of(CACHE_TTL),
        configuration.of(CACHE_SIZE),
        configuration.of(ANONYMOUS));
  }
}
