package io.skep.gateway.secret;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.secret.SecretReads;

/// Binds what a gateway does with secrets. Needs the store, its settings and its metrics.
@Module
public interface SecretUseCasesModule {
  @Binds
  JobSecrets jobSecrets(JobSecretsUseCase useCase);

  @Binds
  SecretReads reads(SecretReadsUseCase useCase);
}
