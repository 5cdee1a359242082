package io.skep.gateway.statistics;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceStatistics.Definition;
import io.skep.port.in.query.LateWork;
import io.skep.port.in.query.Queries;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Counts overdue tasks and late instances in the history.
final class LateWorkUseCase implements LateWork {
  private final Queries queries;
  private final Clock clock;

  @Inject
  LateWorkUseCase(Queries queries, Clock clock) {
    this.queries = queries;
    this.clock = clock;
  }

  @Override
  public CompletionStage<List<OverdueTasks>> overdueTasks(TenantScope scope) {
    Condition overdue =
        Condition.all(
            TaskFields.isOpen(), TaskFields.DUE_DATE.compare(Operator.LESS, clock.nowMs()));
    List<Field> by = List.of(TaskFields.TENANT_ID, TaskFields.PROCESS_DEFINITION_ID);
    return queries
        .count(scope, new Tally(Entity.TASK, overdue, by, null))
        .thenApply(groups -> groups.stream().map(LateWorkUseCase::ofProcess).toList());
  }

  private static OverdueTasks ofProcess(Tally.Group group) {
    return new OverdueTasks(
        (String) requireNonNull(group.values().get(0)),
        (String) requireNonNull(group.values().get(1)),
        group.count());
  }

  @Override
  public CompletionStage<List<LateInstances>> lateInstances(TenantScope scope, Condition filter) {
    return TargetTimes.read(queries, scope).thenCompose(targets -> count(scope, filter, targets));
  }

  private CompletionStage<List<LateInstances>> count(
      TenantScope scope, Condition filter, TargetTimes targets) {
    if (targets.isEmpty()) return completedStage(List.of());
    Condition late = Condition.all(targets.passedBetween(0, clock.nowMs()), filter);
    List<Field> by = List.of(ProcessInstanceFields.PROCESS_DEFINITION_KEY);
    return queries
        .count(scope, new Tally(Entity.PROCESS_INSTANCE, late, by, null))
        .thenApply(groups -> groups.stream().map(group -> ofVersion(group, targets)).toList());
  }

  private static LateInstances ofVersion(Tally.Group group, TargetTimes targets) {
    long key = (Long) requireNonNull(group.values().getFirst());
    Hit version = targets.version(key);
    var definition =
        new Definition(
            requireNonNull(ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(version)),
            requireNonNull(ProcessDefinitionFields.TENANT_ID.of(version)),
            ProcessDefinitionFields.VERSION.of(version),
            key,
            ProcessDefinitionFields.NAME.of(version));
    return new LateInstances(definition, targets.targetTimeMs(key), group.count());
  }
}
