package io.skep.gateway.statistics;

import static io.skep.domain.view.ProcessDefinitionFields.TARGET_TIME;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/// The process versions that have a [io.skep.domain.view.TargetTime].
public final class TargetTimes {
  private final Map<Long, Hit> versions = new TreeMap<>();

  private TargetTimes(List<Hit> found) {
    for (Hit version : found) versions.put(version.id(), version);
  }

  /// Reads the versions of the processes whose instances the caller may read.
  public static CompletionStage<TargetTimes> read(Queries queries, TenantScope scope) {
    return queries
        .all(
            PermissionBypass.toNameProcesses(scope),
            Entity.PROCESS_DEFINITION,
            TARGET_TIME.exists(true),
            false)
        .thenApply(TargetTimes::new);
  }

  /// Whether no instance can be late.
  public boolean isEmpty() {
    return versions.isEmpty();
  }

  /// The target time of one of these versions, in milliseconds.
  public long targetTimeMs(long definitionKey) {
    return requireNonNull(TARGET_TIME.of(version(definitionKey)));
  }

  Hit version(long definitionKey) {
    return requireNonNull(versions.get(definitionKey));
  }

  /// Holds for the running instances whose target time ends in a period.
  ///
  /// @param fromMs epoch milliseconds, inclusive
  /// @param untilMs exclusive
  public Condition passedBetween(long fromMs, long untilMs) {
    var alternatives = new ArrayList<Condition>();
    versions.keySet().stream()
        .collect(groupingBy(this::targetTimeMs))
        .forEach(
            (targetMs, keys) ->
                alternatives.add(
                    Condition.all(
                        PROCESS_DEFINITION_KEY.in(keys),
                        START_DATE.compare(Operator.GREATER_OR_EQUAL, fromMs - targetMs),
                        START_DATE.compare(Operator.LESS, untilMs - targetMs))));
    return Condition.all(
        STATE.in(List.of(ProcessInstanceState.ACTIVE, ProcessInstanceState.SUSPENDED)),
        new Condition.Any(alternatives));
  }
}
