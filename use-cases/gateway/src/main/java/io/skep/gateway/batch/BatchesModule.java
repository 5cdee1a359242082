package io.skep.gateway.batch;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.Batches;
import io.skep.port.in.IncidentVariables;
import io.skep.port.in.InstanceDeletion;
import io.skep.port.in.OutdatedJobs;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.ResourceHistory;

/// Binds the ports for batch operations.
@Module
public interface BatchesModule {
  @Binds
  Batches batches(BatchesUseCase useCase);

  @Binds
  BatchDryRuns batchDryRuns(BatchDryRunsUseCase useCase);

  @Binds
  OutdatedJobs outdatedJobs(OutdatedJobsUseCase useCase);

  @Binds
  IncidentVariables incidentVariables(IncidentVariablesUseCase useCase);

  @Binds
  InstanceDeletion instanceDeletion(InstanceDeletionUseCase useCase);

  @Binds
  BatchSelection selection(BatchSelectionUseCase useCase);

  @Binds
  ResourceHistory resourceHistory(ResourceHistoryUseCase useCase);
}
