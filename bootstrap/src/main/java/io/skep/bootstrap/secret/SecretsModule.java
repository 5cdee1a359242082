package io.skep.bootstrap.secret;

import dagger.Module;
import dagger.Provides;
import io.skep.port.out.secret.SecretStore;
import jakarta.inject.Singleton;

/// Offers the store of secrets that is configured.
@Module
public interface SecretsModule {
  @Provides
  @Singleton
  static SecretStore store() {
    return SecretStore.NONE;
  }
}
