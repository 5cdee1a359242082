package io.skep.gateway.deployment;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.ModelWarnings;
import io.skep.port.in.VersionUse;

/// Binds the ports that check deployments and deletions.
@Module
public interface DeploymentModule {
  @Binds
  ModelWarnings modelWarnings(ModelWarningsUseCase useCase);

  @Binds
  VersionUse versionUse(VersionUseUseCase useCase);
}
