package io.skep.gateway.deployment;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.VersionUse;
import io.skep.port.in.rollout.ProcessRollouts;

/// Binds the ports for rollouts, and for checking whether a process version is in use.
@Module
public interface DeploymentModule {
  @Binds
  VersionUse versionUse(VersionUseUseCase useCase);

  @Binds
  ProcessRollouts rollouts(ProcessRolloutsUseCase useCase);
}
