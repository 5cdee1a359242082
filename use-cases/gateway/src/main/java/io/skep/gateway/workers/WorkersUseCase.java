package io.skep.gateway.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Likeness;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.JobState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Workers;
import io.skep.port.in.query.Workers.Jobs;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reports how each job type is served, by combining job counts from the history with the workers
/// that all gateways have seen.
final class WorkersUseCase implements Workers {
  /// The oldest job and the most similar type are looked up only for this many types, the first
  /// ones.
  private static final int MOST_DETAILED = 200;

  static final Condition OPEN = JobFields.END_TIME.exists(false);
  static final Condition.Related HAS_INCIDENT =
      new Condition.Related(
          Entity.INCIDENT,
          IncidentFields.JOB_KEY,
          JobFields.JOB_KEY,
          IncidentFields.STATE.equalTo(IncidentState.ACTIVE));
  private static final Comparator<JobType> TROUBLE_FIRST =
      Comparator.comparing((JobType type) -> type.isAskedFor() || type.jobs().backlog() == 0)
          .thenComparingLong(type -> -type.jobs().backlog())
          .thenComparing(JobType::name)
          .thenComparing(JobType::tenantId);

  private final Queries queries;
  private final Pollers pollers;
  private final Clock clock;

  private record Name(String tenantId, String jobType) {}

  @Inject
  WorkersUseCase(Queries queries, Pollers pollers, Clock clock) {
    this.queries = queries;
    this.pollers = pollers;
    this.clock = clock;
  }

  @Override
  public CompletionStage<Overview> overview(
      TenantScope scope, long windowMs, @Nullable String jobType) {
    long nowMs = clock.nowMs();
    Condition wanted = jobType == null ? Condition.ALWAYS : JobFields.TYPE.equalTo(jobType);
    CompletionStage<PollersKnown> known = pollers.all(scope);
    return jobs(scope, wanted, nowMs, nowMs - windowMs)
        .thenCompose(
            jobs ->
                known.thenCompose(
                    all -> {
                      List<JobType> types = types(jobs, all.pollers(), jobType, nowMs);
                      List<Name> asked =
                          all.pollers().stream()
                              .filter(poller -> asks(poller, nowMs))
                              .map(WorkersUseCase::nameOf)
                              .distinct()
                              .toList();
                      return detailed(scope, types, asked, nowMs)
                          .thenApply(done -> new Overview(done, !all.isCut()));
                    }));
  }

  @Override
  public CompletionStage<Set<String>> askedFor(String tenantId) {
    return pollers
        .all(new TenantScope(true, List.of(tenantId)))
        .thenApply(
            all ->
                all.pollers().stream()
                    .filter(poller -> asks(poller, clock.nowMs()))
                    .map(Poller::jobType)
                    .collect(Collectors.toSet()));
  }

  private CompletionStage<Map<Name, Jobs>> jobs(
      TenantScope scope, Condition wanted, long nowMs, long fromMs) {
    var backlog = count(scope, wanted, backlog(nowMs));
    var active =
        count(
            scope,
            wanted,
            OPEN,
            JobFields.DEADLINE.compare(Operator.GREATER, nowMs),
            JobFields.IS_RELEASED.exists(false),
            new Condition.Unrelated(HAS_INCIDENT));
    var incidents = count(scope, wanted, OPEN, HAS_INCIDENT);
    var created = count(scope, wanted, since(JobFields.CREATION_TIME, fromMs));
    var completed =
        count(
            scope,
            wanted,
            since(JobFields.END_TIME, fromMs),
            JobFields.STATE.equalTo(JobState.COMPLETED));
    var failed = count(scope, wanted, since(JobFields.FAILURE_TIME, fromMs));
    // Brokers of the version before refuse the field, and have no leases. Other failures show in
    // the counts above.
    var leased =
        count(scope, wanted, backlog(nowMs), JobFields.IS_LEASED.equalTo(true))
            .exceptionally(_ -> Map.of());
    var counts = List.of(backlog, active, incidents, created, completed, failed, leased);
    return CompletableFuture.allOf(counts.toArray(CompletableFuture[]::new))
        .thenApply(
            _ -> {
              var jobs = new HashMap<Name, Jobs>();
              for (var count : counts)
                for (Name name : count.join().keySet())
                  jobs.put(
                      name,
                      new Jobs(
                          of(backlog, name),
                          of(active, name),
                          of(incidents, name),
                          of(created, name),
                          of(completed, name),
                          of(failed, name),
                          of(leased, name)));
              return jobs;
            });
  }

  private static Condition backlog(long nowMs) {
    var isFree =
        new Condition.Any(
            List.of(
                JobFields.DEADLINE.exists(false),
                JobFields.DEADLINE.compare(Operator.LESS_OR_EQUAL, nowMs),
                JobFields.IS_RELEASED.exists(true)));
    return Condition.all(OPEN, isFree, new Condition.Unrelated(HAS_INCIDENT));
  }

  private static Condition since(TypedField<Long> time, long fromMs) {
    return time.compare(Operator.GREATER_OR_EQUAL, fromMs);
  }

  private static long of(CompletableFuture<Map<Name, Long>> counts, Name name) {
    return counts.join().getOrDefault(name, 0L);
  }

  private CompletableFuture<Map<Name, Long>> count(TenantScope scope, Condition... conditions) {
    var tally =
        new Tally(
            Entity.JOB,
            Condition.all(conditions),
            List.of(JobFields.TENANT_ID, JobFields.TYPE),
            null);
    return queries
        .count(scope, tally)
        .thenApply(
            groups ->
                groups.stream()
                    .collect(Collectors.toMap(WorkersUseCase::nameOf, Tally.Group::count)))
        .toCompletableFuture();
  }

  private static Name nameOf(Tally.Group group) {
    return new Name(String.valueOf(group.values().get(0)), String.valueOf(group.values().get(1)));
  }

  private static Name nameOf(Poller poller) {
    return new Name(poller.tenantId(), poller.jobType());
  }

  private static boolean asks(Poller poller, long nowMs) {
    return poller.open() > 0 || nowMs - poller.lastSeenMs() < ASKED_MS;
  }

  private static List<JobType> types(
      Map<Name, Jobs> jobs, List<Poller> pollers, @Nullable String wanted, long nowMs) {
    Map<Name, List<Poller>> byName =
        pollers.stream()
            .filter(poller -> wanted == null || poller.jobType().equals(Poller.cut(wanted)))
            .sorted(Comparator.comparingLong(Poller::lastSeenMs).reversed())
            .collect(Collectors.groupingBy(WorkersUseCase::nameOf));
    var all = new HashMap<>(jobs);
    Set<Name> withJobs =
        jobs.keySet().stream().map(WorkersUseCase::cut).collect(Collectors.toSet());
    for (Name name : byName.keySet())
      if (!withJobs.contains(name)) all.put(name, new Jobs(0, 0, 0, 0, 0, 0, 0));
    var types = new ArrayList<JobType>();
    all.forEach(
        (name, counts) -> {
          List<Poller> its = byName.getOrDefault(cut(name), List.of());
          boolean isAskedFor = its.stream().anyMatch(poller -> asks(poller, nowMs));
          types.add(new JobType(name.tenantId, name.jobType, counts, null, its, isAskedFor, null));
        });
    types.sort(TROUBLE_FIRST);
    return types;
  }

  private static Name cut(Name name) {
    return new Name(name.tenantId, Poller.cut(name.jobType));
  }

  /// Searches for one type at a time, so that other searches are not starved.
  private CompletionStage<List<JobType>> detailed(
      TenantScope scope, List<JobType> types, List<Name> asked, long nowMs) {
    CompletionStage<?> last = completedFuture(true);
    for (int i = 0; i < Math.min(types.size(), MOST_DETAILED); i++) {
      int at = i;
      JobType type = types.get(i);
      if (type.jobs().backlog() == 0) continue;
      last =
          last.thenCompose(_ -> oldest(scope, type, nowMs))
              .thenApply(
                  found -> {
                    Long oldestMs =
                        found.hits().isEmpty()
                            ? null
                            : JobFields.CREATION_TIME.of(found.hits().getFirst());
                    Nearest nearest = type.isAskedFor() ? null : nearest(type, asked);
                    return types.set(
                        at,
                        new JobType(
                            type.tenantId(),
                            type.name(),
                            type.jobs(),
                            oldestMs,
                            type.pollers(),
                            type.isAskedFor(),
                            nearest));
                  });
    }
    return last.thenApply(_ -> types);
  }

  private CompletionStage<Hits> oldest(TenantScope scope, JobType type, long nowMs) {
    Condition waiting =
        Condition.all(
            JobFields.TYPE.equalTo(type.name()),
            JobFields.TENANT_ID.equalTo(type.tenantId()),
            JobFields.CREATION_TIME.exists(true),
            backlog(nowMs));
    return queries.search(
        scope,
        new Search(
            Entity.JOB,
            waiting,
            List.of(new Order(JobFields.CREATION_TIME, false)),
            Page.first(1),
            false));
  }

  private static @Nullable Nearest nearest(JobType type, List<Name> asked) {
    Nearest nearest = null;
    int least = Integer.MAX_VALUE;
    for (Name other : asked) {
      Likeness likeness = Likeness.of(type.name(), other.jobType);
      if (nearest != null && likeness.compareTo(nearest.likeness()) > 0) continue;
      int rank =
          2 * Likeness.rank(type.name(), other.jobType)
              + (other.tenantId.equals(type.tenantId()) ? 0 : 1);
      if (rank >= least) continue;
      least = rank;
      nearest = new Nearest(other.tenantId, other.jobType, likeness);
    }
    return nearest;
  }
}
