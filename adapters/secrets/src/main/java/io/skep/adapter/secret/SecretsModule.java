package io.skep.adapter.secret;

import dagger.Module;
import dagger.Provides;
import io.skep.port.in.secret.SecretSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.secret.SecretMetrics;
import io.skep.port.out.secret.SecretStore;
import jakarta.inject.Singleton;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/// Offers the store of secrets that is configured. Needs [SecretSettings].
@Module
public interface SecretsModule {
  @Provides
  @Singleton
  static SecretStore store(
      SecretSettings settings, Clock clock, SecretMetrics metrics, OperatorLog log) {
    if (!settings.hasStore()) return SecretStore.NONE;
    var sources = new ArrayList<SecretStore>();
    Path directory = settings.directory();
    if (directory != null) {
      // It may be mounted later, and must not keep a broker from its partitions.
      if (!Files.isDirectory(directory))
        log.warn(
            "There is no secrets directory at %s. Jobs that need a secret raise incidents until it exists"
                .formatted(directory));
      sources.add(new DirectorySecrets(directory, settings.isPerTenant()));
    }
    String prefix = settings.prefix();
    if (prefix != null)
      sources.add(new EnvironmentSecrets(System.getenv(), prefix, settings.isPerTenant()));
    return new CachedSecrets(sources, settings, clock, metrics, log);
  }
}
