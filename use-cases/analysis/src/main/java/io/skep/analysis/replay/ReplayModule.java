package io.skep.analysis.replay;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.InstanceReplays;
import io.skep.port.in.query.InstanceScenarios;

/// Binds the ports for replays of process instances, and for the scenarios made from them.
@Module
public interface ReplayModule {
  @Binds
  InstanceReplays replays(InstanceReplaysUseCase useCase);

  @Binds
  InstanceScenarios scenarios(InstanceScenariosUseCase useCase);
}
