package io.skep.gateway.workers;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.JobTypeReads;
import io.skep.port.in.query.Workers;

/// Binds the port that tells of workers.
@Module
public interface WorkersModule {
  @Binds
  Workers workers(WorkersUseCase useCase);

  @Binds
  JobTypeReads jobTypes(JobTypeReadsUseCase useCase);
}
