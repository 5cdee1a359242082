package io.skep.port.in.query;

import io.skep.domain.protocol.Poller;
import io.skep.domain.search.Likeness;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// How each type of job is served. Answers come and fail as those of [Queries] do.
public interface Workers {
  /// A type counts as asked for during so many milliseconds after a poller was last seen.
  long ASKED_MS = 60_000;

  /// The types that have open jobs, jobs within the window, or pollers.
  ///
  /// @param windowMs how far back from now jobs are counted, 1 or more
  /// @param jobType the only one that is wanted, `null` for all
  CompletionStage<Overview> overview(TenantScope scope, long windowMs, @Nullable String jobType);

  /// The job types of a tenant that a worker asks for at any gateway. Needs no history.
  CompletionStage<Set<String>> askedFor(String tenantId);

  /// All types.
  ///
  /// @param types those with a backlog that nobody asks for first, then by backlog and name
  /// @param isComplete whether all pollers are known; if not, somebody may ask who is not named
  record Overview(List<JobType> types, boolean isComplete) {}

  /// One type of one tenant.
  ///
  /// @param oldestMs when the oldest job of the backlog was created, epoch milliseconds; `null` if
  ///   there is none, or that is not known
  /// @param pollers the one that was seen last first
  /// @param nearest of a type that nobody asks for; `null` also if no other is asked for
  record JobType(
      String tenantId,
      String name,
      Jobs jobs,
      @Nullable Long oldestMs,
      List<Poller> pollers,
      boolean isAskedFor,
      @Nullable Nearest nearest) {}

  /// The first three are open jobs, the others are counted within the window.
  ///
  /// @param backlog those that no worker has and no incident holds up
  /// @param active those that a worker has
  /// @param failed those that a worker has failed, each once
  /// @param leased those of the backlog that only workers with leases get
  record Jobs(
      long backlog,
      long active,
      long incidents,
      long created,
      long completed,
      long failed,
      long leased) {}

  /// The most similar type that somebody asks for.
  ///
  /// @param likeness of the names; [Likeness#SAME] if only the tenant differs
  record Nearest(String tenantId, String name, Likeness likeness) {}
}
