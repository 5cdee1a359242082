package io.skep.gateway.workers;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.JobSelection;
import io.skep.port.in.query.JobTypeReads;
import io.skep.port.in.query.Workers;

/// Binds the ports that report on workers and job types, and that select jobs from the history.
@Module
public interface WorkersModule {
  @Binds
  Workers workers(WorkersUseCase useCase);

  @Binds
  JobSelection jobSelection(JobSelectionUseCase useCase);

  @Binds
  JobTypeReads jobTypes(JobTypeReadsUseCase useCase);
}
