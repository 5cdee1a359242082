package io.skep.gateway.task;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.StartableProcesses;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.query.Worklist;
import io.skep.port.in.task.Postponements;

/// Binds the ports for user tasks.
@Module
public interface TasksModule {
  @Binds
  Tasks tasks(TasksUseCase useCase);

  @Binds
  Inbox inbox(InboxUseCase useCase);

  @Binds
  Postponements postponements(PostponementsUseCase useCase);

  @Binds
  StartableProcesses startableProcesses(StartableProcessesUseCase useCase);

  @Binds
  Worklist worklist(WorklistUseCase useCase);

  @Binds
  CommandTargets targets(CommandTargetsUseCase useCase);
}
