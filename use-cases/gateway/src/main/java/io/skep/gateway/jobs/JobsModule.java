package io.skep.gateway.jobs;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;

/// Binds the ports through which workers get jobs.
@Module
public interface JobsModule {
  @Binds
  JobActivation jobActivation(NotedWorkers noted);

  @Binds
  JobStreaming jobStreaming(NotedWorkers noted);
}
