package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.JobFields.CREATION_TIME;
import static io.skep.domain.view.JobFields.END_TIME;
import static io.skep.domain.view.JobFields.ERROR_CODE;
import static io.skep.domain.view.JobFields.ERROR_MESSAGE;
import static io.skep.domain.view.JobFields.LAST_UPDATE_TIME;
import static io.skep.domain.view.JobFields.STATE;
import static io.skep.domain.view.JobFields.TYPE;
import static io.skep.domain.view.JobFields.WORKER;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.JobState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Statistics of jobs, computed from counts of the history.
final class JobStatisticsUseCase implements JobStatistics {
  /// Jobs that no worker has activated have an empty worker name.
  private static final Condition HAS_WORKER = WORKER.compare(Operator.NOT_EQUAL, "");

  /// A job keeps the error message of a failure, even an empty one, when its state changes later.
  private static final Condition HAS_FAILED =
      any(
          STATE.in(List.of(JobState.FAILED, JobState.ERROR_THROWN)),
          JobFields.HAS_FAILED_WITH_RETRIES_LEFT.equalTo(true),
          ERROR_MESSAGE.exists(true),
          ERROR_CODE.exists(true));

  /// How many of the newest jobs are read at a time to find the latest time of each group.
  private static final int NEWEST = 1_000;

  private static final Metric NONE = new Metric(0, null);

  private final Queries queries;
  private final HistoryLosses losses;

  @Inject
  JobStatisticsUseCase(Queries queries, HistoryLosses losses) {
    this.queries = queries;
    this.losses = losses;
  }

  @Override
  public CompletionStage<Total> total(TenantScope scope, Window window, Condition filter) {
    // A tally needs groups, and there are few tenants.
    return counts(scope, window, filter, JobFields.TENANT_ID)
        .thenCompose(
            byTenant ->
                losses
                    .within(scope, window.fromMs(), window.toMs(), null, null)
                    .thenApply(lost -> new Total(sum(byTenant.values()), !lost.isEmpty())));
  }

  private static Counts sum(Collection<Counts> all) {
    return new Counts(
        sum(all, Counts::created), sum(all, Counts::completed), sum(all, Counts::failed));
  }

  private static Metric sum(Collection<Counts> all, Function<Counts, Metric> metric) {
    List<Metric> metrics = all.stream().map(metric).toList();
    return new Metric(
        metrics.stream().mapToLong(Metric::count).sum(),
        metrics.stream()
            .map(Metric::lastMs)
            .filter(Objects::nonNull)
            .max(Long::compare)
            .orElse(null));
  }

  @Override
  public CompletionStage<List<OfType>> byType(TenantScope scope, Window window, Condition filter) {
    Condition counted = any(created(window), completed(window), failed(window));
    var workers = new Tally(JOB, Condition.all(filter, HAS_WORKER, counted), List.of(TYPE), WORKER);
    return counts(scope, window, filter, TYPE)
        .thenCombine(
            queries.count(scope, workers).thenApply(JobStatisticsUseCase::byValue),
            (counts, ofType) ->
                counts.keySet().stream()
                    .map(
                        type ->
                            new OfType(
                                type,
                                requireNonNull(counts.get(type)),
                                ofType.getOrDefault(type, 0L)))
                    .toList());
  }

  @Override
  public CompletionStage<List<OfWorker>> byWorker(
      TenantScope scope, Window window, Condition filter) {
    return counts(scope, window, Condition.all(filter, HAS_WORKER), WORKER)
        .thenApply(
            counts ->
                counts.keySet().stream()
                    .map(each -> new OfWorker(each, requireNonNull(counts.get(each))))
                    .toList());
  }

  @Override
  public CompletionStage<List<OfError>> byError(
      TenantScope scope, Window window, Condition filter) {
    Condition failed = Condition.all(filter, failed(window));
    return queries
        .count(scope, new Tally(JOB, failed, List.of(ERROR_CODE, ERROR_MESSAGE, WORKER), null))
        .thenApply(JobStatisticsUseCase::errors);
  }

  private static List<OfError> errors(List<Tally.Group> groups) {
    // A missing text and an empty text count as the same error.
    Map<List<String>, Set<String>> workers = new LinkedHashMap<>();
    for (Tally.Group group : groups) {
      List<String> error = List.of(text(group, 0), text(group, 1));
      Set<String> its = workers.computeIfAbsent(error, _ -> new HashSet<>());
      if (!text(group, 2).isEmpty()) its.add(text(group, 2));
    }
    var errors = new ArrayList<OfError>();
    workers.forEach(
        (error, its) -> errors.add(new OfError(error.get(0), error.get(1), its.size())));
    return errors;
  }

  // ---- what is counted

  private static Condition created(Window window) {
    return within(CREATION_TIME, window);
  }

  private static Condition completed(Window window) {
    return Condition.all(STATE.equalTo(JobState.COMPLETED), within(END_TIME, window));
  }

  /// A repair changes the job, so the time of its failure is that of its incident.
  private static Condition failed(Window window) {
    return Condition.all(
        HAS_FAILED,
        any(
            incident(within(IncidentFields.CREATION_TIME, window)),
            Condition.all(
                within(LAST_UPDATE_TIME, window),
                new Condition.Unrelated(incident(IncidentFields.JOB_KEY.exists(true))))));
  }

  private static Condition.Related incident(Condition condition) {
    return new Condition.Related(
        Entity.INCIDENT, IncidentFields.JOB_KEY, JobFields.JOB_KEY, condition);
  }

  private static Condition within(TypedField<Long> time, Window window) {
    return Condition.all(
        time.compare(Operator.GREATER_OR_EQUAL, window.fromMs()),
        time.compare(Operator.LESS, window.toMs()));
  }

  private static Condition any(Condition... conditions) {
    return new Condition.Any(List.of(conditions));
  }

  // ---- counting

  /// The counts grouped by the values of a field, in the order of those values.
  private CompletionStage<Map<String, Counts>> counts(
      TenantScope scope, Window window, Condition filter, TypedField<String> by) {
    var created = metric(scope, Condition.all(filter, created(window)), CREATION_TIME, by);
    var completed = metric(scope, Condition.all(filter, completed(window)), END_TIME, by);
    var failed = metric(scope, Condition.all(filter, failed(window)), LAST_UPDATE_TIME, by);
    return CompletableFuture.allOf(created, completed, failed)
        .thenApply(_ -> together(created.join(), completed.join(), failed.join()));
  }

  private static Map<String, Counts> together(
      Map<String, Metric> created, Map<String, Metric> completed, Map<String, Metric> failed) {
    var counts = new TreeMap<String, Counts>();
    for (Map<String, Metric> metric : List.of(created, completed, failed)) {
      for (String group : metric.keySet()) {
        counts.put(
            group,
            new Counts(
                created.getOrDefault(group, NONE),
                completed.getOrDefault(group, NONE),
                failed.getOrDefault(group, NONE)));
      }
    }
    return counts;
  }

  private CompletableFuture<Map<String, Metric>> metric(
      TenantScope scope, Condition condition, TypedField<Long> time, TypedField<String> by) {
    return queries
        .count(scope, new Tally(JOB, condition, List.of(by), null))
        .thenApply(JobStatisticsUseCase::byValue)
        .thenCompose(counts -> withTimes(scope, condition, time, by, counts, new HashMap<>()))
        .toCompletableFuture();
  }

  /// Reads the newest jobs of the groups that have no time yet, until all have one.
  ///
  /// @param left the counts of those groups
  private CompletionStage<Map<String, Metric>> withTimes(
      TenantScope scope,
      Condition condition,
      TypedField<Long> time,
      TypedField<String> by,
      Map<String, Long> left,
      Map<String, Metric> metrics) {
    if (left.isEmpty()) return completedFuture(metrics);
    var newest =
        new Search(
            JOB,
            Condition.all(condition, by.in(left.keySet())),
            List.of(new Order(time, true)),
            Page.first(left.size() == 1 ? 1 : NEWEST),
            false);
    return queries
        .search(scope, newest)
        .thenCompose(
            found -> {
              int before = left.size();
              for (Hit job : found.hits()) {
                Long count = left.remove(by.of(job));
                if (count != null) metrics.put(by.of(job), new Metric(count, time.of(job)));
              }
              if (left.size() < before) return withTimes(scope, condition, time, by, left, metrics);
              // Their jobs have left the history or the window since they were counted.
              left.forEach((group, count) -> metrics.put(group, new Metric(count, null)));
              return completedFuture(metrics);
            });
  }

  private static Map<String, Long> byValue(List<Tally.Group> groups) {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (Tally.Group group : groups) counts.merge(text(group, 0), group.count(), Long::sum);
    return counts;
  }

  private static String text(Tally.Group group, int index) {
    return Objects.requireNonNullElse((String) group.values().get(index), "");
  }
}
