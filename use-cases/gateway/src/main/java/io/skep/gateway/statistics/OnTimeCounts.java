package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.PROCESS_DEFINITION;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessDefinitionFields.TARGET_TIME;
import static io.skep.domain.view.ProcessInstanceFields.DURATION;
import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Tally;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.TimeStatistics.OnTime;
import io.skep.port.in.query.TimeStatistics.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/// Counts the completed instances that have met the target time of their version. It compares exact
/// durations, which the bins of a histogram would round down.
///
/// @param versions the keys of process definitions, by their target time in milliseconds
record OnTimeCounts(Queries queries, TenantScope scope, Map<Long, List<Long>> versions) {

  /// Reads the target times of the versions that a selection covers.
  static CompletionStage<OnTimeCounts> of(Queries queries, TenantScope scope, Selection selection) {

    Condition condition = new TimeConditions(selection).ofProcess(PROCESS_DEFINITION);
    return queries
        .all(PermissionBypass.toNameProcesses(scope), PROCESS_DEFINITION, condition, false)
        .thenApply(
            definitions -> {
              var versions = new HashMap<Long, List<Long>>();
              for (Hit each : definitions) {
                Long targetMs = TARGET_TIME.of(each);
                if (targetMs != null)
                  versions.computeIfAbsent(targetMs, _ -> new ArrayList<>()).add(each.id());
              }
              return new OnTimeCounts(queries, scope, versions);
            });
  }

  /// The figures of each version that has a target time and completed instances, by its key.
  CompletionStage<Map<Long, OnTime>> count(Selection selection) {
    if (versions.isEmpty()) return CompletableFuture.completedStage(Map.of());
    return count(selection, targetMs -> DURATION.compare(Operator.LESS_OR_EQUAL, targetMs))
        .thenCombine(
            count(selection, targetMs -> DURATION.compare(Operator.GREATER, targetMs)),
            (met, missed) -> {
              var figures = new HashMap<Long, OnTime>();
              missed.forEach((key, late) -> figures.put(key, new OnTime(0, late)));
              met.forEach(
                  (key, count) ->
                      figures.put(key, new OnTime(count, count + missed.getOrDefault(key, 0L))));
              return figures;
            });
  }

  private CompletionStage<Map<Long, Long>> count(
      Selection selection, LongFunction<Condition> ofDuration) {
    var ofTargets = new ArrayList<Condition>();
    versions.forEach(
        (targetMs, keys) ->
            ofTargets.add(
                Condition.all(PROCESS_DEFINITION_KEY.in(keys), ofDuration.apply(targetMs))));
    Condition condition =
        Condition.all(
            new TimeConditions(selection).within(PROCESS_INSTANCE, END_DATE),
            STATE.equalTo(ProcessInstanceState.COMPLETED),
            new Condition.Any(ofTargets));
    return queries
        .count(scope, new Tally(PROCESS_INSTANCE, condition, List.of(PROCESS_DEFINITION_KEY), null))
        .thenApply(
            groups -> {
              var counts = new HashMap<Long, Long>();
              for (Tally.Group each : groups)
                counts.put((Long) requireNonNull(each.values().getFirst()), each.count());
              return counts;
            });
  }
}
