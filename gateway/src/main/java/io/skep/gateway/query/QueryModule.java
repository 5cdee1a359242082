package io.skep.gateway.query;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.Erasures;
import io.skep.port.in.Restarts;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.ChangeWatch;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.MessageDiagnoses;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.UsageStatistics;
import io.skep.port.in.query.Worklist;

/// Binds the ports that read the history.
@Module
public interface QueryModule {
  @Binds
  Erasures erasures(ErasuresUseCase useCase);

  @Binds
  Restarts restarts(RestartsUseCase useCase);

  @Binds
  Queries queries(QueriesUseCase useCase);

  @Binds
  InstanceTrees trees(InstanceTreesUseCase useCase);

  @Binds
  Tasks tasks(TasksUseCase useCase);

  @Binds
  Inbox inbox(InboxUseCase useCase);

  @Binds
  Worklist worklist(WorklistUseCase useCase);

  @Binds
  DefinitionFiles files(DefinitionFilesUseCase useCase);

  @Binds
  BatchSelection selection(BatchSelectionUseCase useCase);

  @Binds
  JobStatistics jobStatistics(JobStatisticsUseCase useCase);

  @Binds
  InstanceStatistics instanceStatistics(InstanceStatisticsUseCase useCase);

  @Binds
  TimeStatistics timeStatistics(TimeStatisticsUseCase useCase);

  @Binds
  MessageDiagnoses messageDiagnoses(MessageDiagnosesUseCase useCase);

  @Binds
  UsageStatistics usageStatistics(UsageStatisticsUseCase useCase);

  @Binds
  ResourceHistory resourceHistory(ResourceHistoryUseCase useCase);

  @Binds
  HistoryStatuses historyStatuses(HistoryStatusesUseCase useCase);

  @Binds
  ChangeWatch changes(ChangeWatchUseCase useCase);
}
