package io.skep.gateway.statistics;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.LateWork;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.UsageStatistics;
import io.skep.port.in.rollout.VersionComparisons;

/// Binds the ports for statistics.
@Module
public interface StatisticsModule {
  @Binds
  JobStatistics jobStatistics(JobStatisticsUseCase useCase);

  @Binds
  InstanceStatistics instanceStatistics(InstanceStatisticsUseCase useCase);

  @Binds
  LateWork lateWork(LateWorkUseCase useCase);

  @Binds
  TimeStatistics timeStatistics(TimeStatisticsUseCase useCase);

  @Binds
  VersionComparisons versionComparisons(VersionComparisonsUseCase useCase);

  @Binds
  UsageStatistics usageStatistics(UsageStatisticsUseCase useCase);
}
