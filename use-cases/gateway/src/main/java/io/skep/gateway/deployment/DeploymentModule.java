package io.skep.gateway.deployment;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.rollout.ProcessRollouts;
import io.skep.port.in.rollout.Releases;

/// Binds the ports for rollouts, and for deleting resources.
@Module
public interface DeploymentModule {
  @Binds
  ResourceDeletions deletions(ResourceDeletionsUseCase useCase);

  @Binds
  ProcessRollouts rollouts(ProcessRolloutsUseCase useCase);

  @Binds
  Releases releases(ReleasesUseCase useCase);
}
