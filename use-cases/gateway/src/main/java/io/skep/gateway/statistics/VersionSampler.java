package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.HAS_INCIDENT;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.search.Bins;
import io.skep.domain.search.Tally;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.query.Instances;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.rollout.VersionComparisons.Side;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the instances that started in a version since a time.
///
/// A migrated instance counts for the version in which it started. Otherwise, migrating the faulty
/// instances back would move their incidents to the version that works.
record VersionSampler(Queries queries, TenantScope scope, long sinceMs) {
  private static final Condition.Related MIGRATED =
      withCause(CauseFields.TYPE.equalTo(CauseType.MIGRATION));
  private static final Condition IS_START =
      CauseFields.TYPE.in(Stream.of(CauseType.values()).filter(CauseType::isStart).toList());
  static final Condition WITH_INCIDENT =
      any(
          withIncident(IncidentFields.PROCESS_INSTANCE_KEY),
          withIncident(IncidentFields.ROOT_PROCESS_INSTANCE_KEY),
          HAS_INCIDENT.equalTo(true));

  /// Counts one version after the other, so that one request does not fill the queue of searches.
  ///
  /// @param changedAtMs as for [CohortSampler#count]
  /// @param nowMs epoch milliseconds
  CompletionStage<Verdicts> compare(
      ListedVersion baseline,
      ListedVersion candidate,
      @Nullable List<Long> changedAtMs,
      long nowMs) {
    return of(baseline)
        .thenCompose(
            before ->
                of(candidate)
                    .thenCompose(
                        after ->
                            new CohortSampler(queries, scope, before, after, nowMs)
                                .count(changedAtMs)
                                .thenApply(cohorts -> new Verdicts(before, after, cohorts))));
  }

  private CompletionStage<VersionSample> of(ListedVersion version) {
    Condition period = START_DATE.compare(Operator.GREATER_OR_EQUAL, sinceMs);
    Condition isThere = PROCESS_DEFINITION_KEY.equalTo(version.key());
    Condition startedThere =
        withCause(
            Condition.all(IS_START, CauseFields.PROCESS_DEFINITION_KEY.equalTo(version.key())));
    Condition left = Condition.all(MIGRATED, startedThere);
    Condition stayed = Condition.all(isThere, new Condition.Unrelated(MIGRATED));
    // Causes are costly to search, so the counts use them only if there was a migration.
    return instances(Condition.all(period, MIGRATED, any(isThere, startedThere)))
        .thenCompose(
            touched ->
                touched == 0
                    ? count(version, Condition.all(period, isThere), completedFuture(0L))
                    : count(
                        version,
                        Condition.all(period, any(stayed, left)),
                        instances(Condition.all(period, left))));
  }

  private CompletionStage<VersionSample> count(
      ListedVersion version, Condition sample, CompletableFuture<Long> migrated) {
    var bins = new Bins.OfDuration(START_DATE, END_DATE);
    var states = groups(Tally.histogram(PROCESS_INSTANCE, sample, List.of(STATE), bins));
    var withIncidents = instances(Condition.all(sample, WITH_INCIDENT));
    var types = groups(incidentTypes(sample));
    var ends = groups(endEvents(sample));
    return CompletableFuture.allOf(states, withIncidents, types, ends, migrated)
        .thenApply(
            _ -> {
              var sums = new FigureSums();
              states.join().forEach(group -> add(group, sums));
              // Under load, another count can see instances that this one has not.
              long all = total(states.join());
              sums.addIncidents(Math.min(all, withIncidents.join()));
              var side =
                  new Side(
                      version.version(),
                      version.key(),
                      version.tag().isEmpty() ? null : version.tag(),
                      sums.figures(),
                      Math.min(all, migrated.join()),
                      byName(types.join(), Long.MAX_VALUE),
                      byName(ends.join(), all));
              return new VersionSample(side, sums, sample, null, Map.of());
            })
        .thenCompose(this::withDetails);
  }

  /// Adds what only the verdicts need.
  private CompletionStage<VersionSample> withDetails(VersionSample totals) {
    if (totals.instances() < Verdicts.MIN_FOR_DIFFERENCE) return completedFuture(totals);
    Condition sample = totals.condition();
    var first = starts(sample, false);
    var last = starts(sample, true);
    CompletableFuture<List<Tally.Group>> elements =
        totals.side().figures().incidents() == 0
            ? completedFuture(List.of())
            : groups(incidentElements(sample));
    return CompletableFuture.allOf(first, last, elements)
        .thenApply(
            _ -> {
              long firstMs = first.join().getMin();
              long lastMs = last.join().getMax();
              // The instances may have been deleted since they were counted.
              StartBins starts = firstMs <= lastMs ? new StartBins(firstMs, lastMs) : null;
              return new VersionSample(
                  totals.side(),
                  totals.sums(),
                  sample,
                  starts,
                  byName(elements.join(), Long.MAX_VALUE));
            });
  }

  private CompletableFuture<LongSummaryStatistics> starts(Condition sample, boolean isLatest) {
    var extreme = new Bins.OfExtreme(START_DATE, isLatest);
    return groups(Tally.histogram(PROCESS_INSTANCE, sample, List.of(STATE), extreme))
        .thenApply(
            found ->
                found.stream().mapToLong(each -> requireNonNull(each.bin())).summaryStatistics());
  }

  private static Tally incidentElements(Condition sample) {
    return new Tally(
        INCIDENT,
        Condition.all(
            IncidentFields.ELEMENT_ID.exists(true),
            Instances.having(IncidentFields.PROCESS_INSTANCE_KEY, sample)),
        List.of(IncidentFields.ELEMENT_ID),
        IncidentFields.PROCESS_INSTANCE_KEY);
  }

  private static void add(Tally.Group group, FigureSums sums) {
    ProcessInstanceState state = requireNonNull(STATE.typed(group.values().getFirst()));
    if (state.isRunning()) sums.addActive(group.count());
    else sums.addEnded(state == ProcessInstanceState.COMPLETED, group.bin(), group.count());
  }

  private static Tally incidentTypes(Condition sample) {
    return new Tally(
        INCIDENT,
        any(
            Instances.having(IncidentFields.PROCESS_INSTANCE_KEY, sample),
            Instances.having(IncidentFields.ROOT_PROCESS_INSTANCE_KEY, sample)),
        List.of(IncidentFields.ERROR_TYPE),
        IncidentFields.PROCESS_INSTANCE_KEY);
  }

  private static Tally endEvents(Condition sample) {
    return new Tally(
        ELEMENT_INSTANCE,
        Condition.all(
            ElementInstanceFields.TYPE.equalTo(BpmnElementType.END_EVENT),
            Instances.having(ElementInstanceFields.PROCESS_INSTANCE_KEY, sample)),
        List.of(ElementInstanceFields.ELEMENT_ID),
        ElementInstanceFields.PROCESS_INSTANCE_KEY);
  }

  private CompletableFuture<Long> instances(Condition condition) {
    return groups(new Tally(PROCESS_INSTANCE, condition, List.of(STATE), null))
        .thenApply(VersionSampler::total);
  }

  private CompletableFuture<List<Tally.Group>> groups(Tally tally) {
    return queries.count(scope, tally).toCompletableFuture();
  }

  private static long total(List<Tally.Group> groups) {
    return groups.stream().mapToLong(Tally.Group::count).sum();
  }

  private static Map<String, Long> byName(List<Tally.Group> groups, long maxCount) {
    var counts = new TreeMap<String, Long>();
    for (Tally.Group group : groups)
      counts.put(String.valueOf(group.values().getFirst()), Math.min(maxCount, group.count()));
    return counts;
  }

  private static Condition.Related withCause(Condition cause) {
    return new Condition.Related(
        Entity.CAUSE, CauseFields.PROCESS_INSTANCE_KEY, PROCESS_INSTANCE_KEY, cause);
  }

  private static Condition withIncident(Field instanceKey) {
    return new Condition.Related(INCIDENT, instanceKey, PROCESS_INSTANCE_KEY, Condition.ALWAYS);
  }

  static Condition any(Condition... conditions) {
    return new Condition.Any(List.of(conditions));
  }
}
