package io.skep.gateway.deployment;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.VersionUse;

/// Binds the port that checks whether a process version is in use.
@Module
public interface DeploymentModule {
  @Binds
  VersionUse versionUse(VersionUseUseCase useCase);
}
