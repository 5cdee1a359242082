package io.skep.gateway.query;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.ChangeWatch;
import io.skep.port.in.query.ClusterOrigin;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.ProcessUsages;
import io.skep.port.in.query.Queries;

/// Binds the ports that read the history.
@Module
public interface QueryModule {
  @Binds
  Queries queries(QueriesUseCase useCase);

  @Binds
  ClusterOrigin origin(ClusterOriginUseCase useCase);

  @Binds
  ProcessUsages processUsages(ProcessUsagesUseCase useCase);

  @Binds
  DefinitionFiles files(DefinitionFilesUseCase useCase);

  @Binds
  HistoryStatuses historyStatuses(HistoryStatusesUseCase useCase);

  @Binds
  HistoryLosses historyLosses(HistoryStatusesUseCase useCase);

  @Binds
  ChangeWatch changes(ChangeWatchUseCase useCase);
}
