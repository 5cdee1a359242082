package io.skep.gateway.replay;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.InstanceReplays;

/// Binds the port for replays of process instances.
@Module
public interface ReplayModule {
  @Binds
  InstanceReplays replays(InstanceReplaysUseCase useCase);
}
