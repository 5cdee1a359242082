package io.skep.gateway.statistics;

import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.UsageStatistics;
import io.skep.port.out.Clock;

/// Creates the package-private use cases of statistics for tests in other packages.
public final class StatisticsUseCases {
  private StatisticsUseCases() {}

  public static JobStatistics jobs(Queries queries, HistoryLosses losses) {
    return new JobStatisticsUseCase(queries, losses);
  }

  public static InstanceStatistics instances(Queries queries, Clock clock) {
    return new InstanceStatisticsUseCase(queries, clock);
  }

  public static TimeStatistics times(Queries queries, HistoryLosses losses) {
    return new TimeStatisticsUseCase(queries, losses);
  }

  public static UsageStatistics usage(Queries queries) {
    return new UsageStatisticsUseCase(queries);
  }
}
