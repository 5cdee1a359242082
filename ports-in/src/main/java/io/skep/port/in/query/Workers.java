package io.skep.port.in.query;

import io.skep.domain.protocol.Poller;
import io.skep.domain.search.Likeness;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reports the backlog of each job type and the workers that request it, so that users can find
/// types without a worker. The returned stages complete and fail like those of [Queries].
public interface Workers {
  /// A job type counts as requested for this many milliseconds after a poller was last seen.
  long ASKED_MS = 60_000;

  /// Lists the job types that have open jobs, jobs within the window, or pollers.
  ///
  /// @param windowMs how far back from now jobs are counted, 1 or more
  /// @param jobType the only type to report, `null` for all
  CompletionStage<Overview> overview(TenantScope scope, long windowMs, @Nullable String jobType);

  /// The job types of a tenant that a worker asks for at any gateway. Needs no history.
  CompletionStage<Set<String>> askedFor(String tenantId);

  /// The status of all job types.
  ///
  /// @param types first those with a backlog that no worker requests, then by backlog and name
  /// @param isComplete whether all pollers are known; if not, unlisted workers may request jobs
  record Overview(List<JobType> types, boolean isComplete) {}

  /// One job type of one tenant.
  ///
  /// @param oldestMs when the oldest job of the backlog was created, epoch milliseconds; `null` if
  ///   there is none, or that is not known
  /// @param pollers the most recently seen first
  /// @param nearest only for a type that no worker requests; also `null` if no type is requested
  record JobType(
      String tenantId,
      String name,
      Jobs jobs,
      @Nullable Long oldestMs,
      List<Poller> pollers,
      boolean isAskedFor,
      @Nullable Nearest nearest) {}

  /// The job counts of a type. `created`, `completed` and `failed` are counted within the window;
  /// the others count open jobs.
  ///
  /// @param backlog jobs that no worker holds and no incident blocks
  /// @param active jobs that a worker holds
  /// @param failed jobs that a worker has failed, each counted once
  /// @param leased jobs of the backlog that only workers with leases can activate
  record Jobs(
      long backlog,
      long active,
      long incidents,
      long created,
      long completed,
      long failed,
      long leased) {}

  /// The most similar job type that a worker requests.
  ///
  /// @param likeness of the names; [Likeness#SAME] if only the tenant differs
  record Nearest(String tenantId, String name, Likeness likeness) {}
}
