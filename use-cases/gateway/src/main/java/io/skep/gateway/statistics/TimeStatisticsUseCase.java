package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Bins;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.statistics.VariableGroups.Parts;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.TimeStatistics;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads durations and throughput from histograms that the partitions count when they are asked.
final class TimeStatisticsUseCase implements TimeStatistics {
  private static final long END_OF_TIME_MS = Instant.parse("+10000-01-01T00:00:00Z").toEpochMilli();

  /// How many buckets there are at most if the caller names no width.
  private static final int USUAL_BUCKETS = 100;

  private static final List<Duration> ROUND_WIDTHS =
      Stream.of("PT1S", "PT10S", "PT1M", "PT5M", "PT15M", "PT1H", "PT3H", "PT6H", "P1D", "P7D")
          .map(Duration::parse)
          .toList();

  private final Queries queries;
  private final HistoryLosses losses;

  @Inject
  TimeStatisticsUseCase(Queries queries, HistoryLosses losses) {
    this.queries = queries;
    this.losses = losses;
  }

  @Override
  public CompletionStage<Durations> durations(
      TenantScope scope, Selection selection, boolean includeWaits) {
    String problem = problemOf(selection);
    if (selection.processDefinitionId() == null && selection.processDefinitionKey() == null)
      problem = "Expected a processDefinitionId or a processDefinitionKey, but there is neither";
    if (problem != null) return invalid(problem);

    var tallies = new DurationTallies();
    var conditions = new TimeConditions(selection);
    List<DurationTallies.Part> parts = tallies.parts(conditions);
    var counts = parts.stream().map(part -> count(scope, part.tally())).toList();
    var onTime =
        OnTimeCounts.of(queries, scope, selection)
            .thenCompose(targets -> targets.count(selection))
            .toCompletableFuture();
    return CompletableFuture.allOf(counts.toArray(CompletableFuture[]::new))
        .thenCompose(_ -> onTime)
        .thenCompose(_ -> coverage(scope, selection))
        .thenApply(
            coverage -> {
              for (int i = 0; i < parts.size(); i++)
                counts.get(i).join().forEach(parts.get(i).taker());
              if (tallies.isUnknown()) throw unknown(selection);
              return tallies.sum(onTime.join(), coverage);
            })
        .thenCompose(
            durations ->
                includeWaits
                    ? new LongestWaits(queries, scope, conditions).addTo(durations)
                    : CompletableFuture.completedStage(durations));
  }

  private static QueryRejectedException unknown(Selection selection) {
    Long key = selection.processDefinitionKey();
    return key != null
        ? QueryRejectedException.notFound("process definition", key)
        : new QueryRejectedException(
            Rejection.Reason.NOT_FOUND,
            "Expected a process with id '%s', but there is none"
                .formatted(selection.processDefinitionId()));
  }

  @Override
  public CompletionStage<Throughput> throughput(
      TenantScope scope,
      Selection selection,
      @Nullable Long bucketMs,
      @Nullable Grouping grouping) {
    String problem = problemOf(selection);
    if (problem != null) return invalid(problem);
    long spanMs = selection.toMs() - selection.fromMs();
    long widthMs = bucketMs == null ? roundWidthMs(spanMs) : bucketMs;
    long narrowestMs = Math.ceilDiv(spanMs, MAX_BUCKETS);
    if (widthMs < narrowestMs) {
      return invalid(
          "Expected at most %d buckets, which for this period are %d ms or wider, but bucketMs is %d"
              .formatted(MAX_BUCKETS, narrowestMs, widthMs));
    }

    if (grouping != null && grouping.name().isBlank())
      return invalid("Expected the name of a variable in groupBy, but it is blank");
    VariableGroups by = grouping == null ? null : new VariableGroups(selection, grouping);
    if (by == null || scope.masked().isEmpty()) return throughput(scope, selection, widthMs, by);
    return requireShown(scope, by).thenCompose(_ -> throughput(scope, selection, widthMs, by));
  }

  /// Fails if a value is masked, because its instance would seem to have a rare value or none.
  private CompletionStage<Void> requireShown(TenantScope scope, VariableGroups by) {
    for (String name : by.variables())
      if (scope.masked().has(name)) return CompletableFuture.failedStage(masked(name));
    return queries
        .search(scope, by.hidden())
        .thenAccept(
            found -> {
              if (!found.hits().isEmpty())
                throw masked(requireNonNull(VariableFields.NAME.of(found.hits().getFirst())));
            });
  }

  private static ReadForbiddenException masked(String name) {
    return new ReadForbiddenException(
        List.of(MaskedVariables.REVEAL), "masked variable '%s'".formatted(name));
  }

  private CompletionStage<Throughput> throughput(
      TenantScope scope, Selection selection, long widthMs, @Nullable VariableGroups by) {
    var buckets = buckets(scope, new Series(selection, widthMs));
    CompletableFuture<Parts> parts =
        by == null
            ? CompletableFuture.completedFuture(new Parts(List.of(), null))
            : parts(scope, by);
    var groups = parts.thenCompose(found -> groups(scope, selection, found.parts(), widthMs));
    return CompletableFuture.allOf(buckets, groups)
        .thenCompose(_ -> coverage(scope, selection))
        .thenApply(
            coverage ->
                new Throughput(
                    widthMs, buckets.join(), groups.join(), parts.join().next(), coverage));
  }

  private CompletableFuture<List<Bucket>> buckets(TenantScope scope, Series series) {
    var started = count(scope, series.tally(PROCESS_INSTANCE, START_DATE, List.of()));
    var ended = count(scope, series.tally(PROCESS_INSTANCE, END_DATE, List.of(STATE)));
    var raised = count(scope, series.tally(INCIDENT, IncidentFields.CREATION_TIME, List.of()));
    return CompletableFuture.allOf(started, ended, raised)
        .thenApply(_ -> series.buckets(started.join(), ended.join(), raised.join()));
  }

  private CompletableFuture<Parts> parts(TenantScope scope, VariableGroups by) {
    var values = new GroupValues();
    return count(scope, by.wholeValues())
        .thenCompose(
            counts -> {
              for (Tally.Group each : counts)
                values.add((String) requireNonNull(each.values().getFirst()), each.count());
              return by.addMembers(queries, scope, values);
            })
        .thenApply(_ -> by.parts(values));
  }

  /// Counts one group after the other, so that one request does not fill the queue of searches.
  private CompletableFuture<List<Group>> groups(
      TenantScope scope, Selection selection, List<VariableGroups.Part> parts, long widthMs) {
    if (parts.isEmpty()) return CompletableFuture.completedFuture(List.of());
    var groups = new ArrayList<Group>();
    var targets = OnTimeCounts.of(queries, scope, selection).toCompletableFuture();
    CompletableFuture<Void> counted = CompletableFuture.allOf(targets);
    for (VariableGroups.Part part : parts)
      counted =
          counted
              .thenCompose(_ -> group(scope, part, targets.join(), widthMs))
              .thenAccept(groups::add);
    return counted.thenApply(
        _ ->
            groups.stream()
                .filter(group -> !group.buckets().stream().allMatch(Bucket::isEmpty))
                .toList());
  }

  private CompletableFuture<Group> group(
      TenantScope scope, VariableGroups.Part part, OnTimeCounts targets, long widthMs) {
    var ended = count(scope, DurationTallies.endedInstances(new TimeConditions(part.selection())));
    var buckets = buckets(scope, new Series(part.selection(), widthMs));
    var onTime = targets.count(part.selection()).toCompletableFuture();
    return CompletableFuture.allOf(ended, buckets, onTime)
        .thenApply(
            _ ->
                new Group(
                    part.kind(),
                    part.value(),
                    DurationTallies.durationOf(ended.join()),
                    OnTime.sum(onTime.join().values()),
                    buckets.join()));
  }

  private static long roundWidthMs(long spanMs) {
    long leastMs = Math.ceilDiv(spanMs, USUAL_BUCKETS);
    long widestMs = ROUND_WIDTHS.getLast().toMillis();
    return ROUND_WIDTHS.stream()
        .map(Duration::toMillis)
        .filter(ms -> ms >= leastMs)
        .findFirst()
        .orElse(Math.ceilDiv(leastMs, widestMs) * widestMs);
  }

  /// A period in buckets.
  private record Series(Selection selection, long widthMs) {
    Tally tally(Entity entity, TypedField<Long> date, List<Field> by) {
      Condition condition = new TimeConditions(selection).within(entity, date);
      var bins = new Bins.OfDate(date, selection.fromMs(), widthMs);
      return Tally.histogram(entity, condition, by, bins);
    }

    List<Bucket> buckets(
        List<Tally.Group> started, List<Tally.Group> ended, List<Tally.Group> raised) {
      Map<Long, Long> starts = byBin(started.stream());
      Map<Long, Long> completions = byBin(ended.stream().filter(Series::isCompleted));
      Map<Long, Long> cancellations = byBin(ended.stream().filter(group -> !isCompleted(group)));
      Map<Long, Long> incidents = byBin(raised.stream());
      return LongStream.range(0, Math.ceilDiv(selection.toMs() - selection.fromMs(), widthMs))
          .map(number -> selection.fromMs() + number * widthMs)
          .mapToObj(
              fromMs ->
                  new Bucket(
                      fromMs,
                      starts.getOrDefault(fromMs, 0L),
                      completions.getOrDefault(fromMs, 0L),
                      cancellations.getOrDefault(fromMs, 0L),
                      incidents.getOrDefault(fromMs, 0L)))
          .toList();
    }

    private static boolean isCompleted(Tally.Group group) {
      return ProcessInstanceState.COMPLETED.name().equals(group.values().getFirst());
    }

    private static Map<Long, Long> byBin(Stream<Tally.Group> groups) {
      var counts = new HashMap<Long, Long>();
      groups.forEach(group -> counts.merge(requireNonNull(group.bin()), group.count(), Long::sum));
      return counts;
    }
  }

  private CompletionStage<Coverage> coverage(TenantScope scope, Selection selection) {
    Condition ended =
        Condition.all(
            new TimeConditions(selection).ofTenant(PROCESS_INSTANCE),
            END_DATE.compare(Operator.GREATER_OR_EQUAL, 0L));
    var oldest =
        new Search(
            PROCESS_INSTANCE, ended, List.of(new Order(END_DATE, false)), Page.first(1), false);
    return queries
        .search(scope, oldest)
        .thenCombine(
            losses.within(
                scope,
                selection.fromMs(),
                selection.toMs(),
                selection.tenantId(),
                selection.processDefinitionId()),
            (found, lost) ->
                new Coverage(
                    lost, found.hits().isEmpty() ? null : END_DATE.of(found.hits().getFirst())));
  }

  private CompletableFuture<List<Tally.Group>> count(TenantScope scope, Tally tally) {
    boolean isOfNames = tally.entity() == Entity.PROCESS_DEFINITION;
    return queries
        .count(isOfNames ? PermissionBypass.toNameProcesses(scope) : scope, tally)
        .toCompletableFuture();
  }

  private static @Nullable String problemOf(Selection selection) {
    if (selection.fromMs() >= 0
        && selection.fromMs() < selection.toMs()
        && selection.toMs() <= END_OF_TIME_MS) return null;
    return "Expected a period that begins before it ends, within the years 1970 to 9999, but it is from %s to %s"
        .formatted(
            Instant.ofEpochMilli(selection.fromMs()), Instant.ofEpochMilli(selection.toMs()));
  }

  private static <T> CompletionStage<T> invalid(String problem) {
    return CompletableFuture.failedStage(
        new QueryRejectedException(Rejection.Reason.INVALID_ARGUMENT, problem));
  }
}
