package io.skep.port.in.query;

import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Computes statistics of jobs over a period, from the data that the history still has. Filters are
/// conditions on jobs. The returned stages fail like those of [Queries].
public interface JobStatistics {

  /// The period to count.
  ///
  /// @param fromMs epoch milliseconds, inclusive
  /// @param toMs epoch milliseconds, exclusive
  record Window(long fromMs, long toMs) {}

  /// How many jobs there are of one kind.
  ///
  /// @param lastMs epoch milliseconds of the newest, `null` if the count is 0
  record Metric(long count, @Nullable Long lastMs) {}

  /// The jobs of one group, counted by outcome.
  ///
  /// @param failed jobs that have failed or thrown an error, regardless of their later state. A job
  ///   with an incident counts at the time of the incident, other jobs at their last change
  record Counts(Metric created, Metric completed, Metric failed) {}

  /// The counts of all jobs.
  ///
  /// @param isIncomplete whether the history lacks instances that ran in the period
  record Total(Counts counts, boolean isIncomplete) {}

  /// The jobs of one type.
  ///
  /// @param workers how many distinct workers have activated the counted jobs
  record OfType(String type, Counts counts, long workers) {}

  record OfWorker(String worker, Counts counts) {}

  /// The jobs that have failed with the same error.
  ///
  /// @param code empty if there is none; the same applies to `message`
  /// @param workers how many distinct workers have had this error
  record OfError(String code, String message, long workers) {}

  CompletionStage<Total> total(TenantScope scope, Window window, Condition filter);

  /// Counts the jobs of each type, ordered by type.
  CompletionStage<List<OfType>> byType(TenantScope scope, Window window, Condition filter);

  /// Counts the jobs of each worker, ordered by name. Omits jobs that no worker has activated.
  CompletionStage<List<OfWorker>> byWorker(TenantScope scope, Window window, Condition filter);

  /// Groups the failed jobs by error, ordered by code and message.
  CompletionStage<List<OfError>> byError(TenantScope scope, Window window, Condition filter);
}
