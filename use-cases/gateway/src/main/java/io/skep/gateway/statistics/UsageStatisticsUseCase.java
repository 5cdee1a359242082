package io.skep.gateway.statistics;

import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Tally;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.gateway.query.Instances;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.UsageStatistics;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Usage figures, computed from counts of the history.
final class UsageStatisticsUseCase implements UsageStatistics {
  private final Queries queries;

  @Inject
  UsageStatisticsUseCase(Queries queries) {
    this.queries = queries;
  }

  @Override
  public CompletionStage<Report> usage(
      TenantScope scope, long fromMs, long toMs, @Nullable String tenantId) {
    var period = new Period(scope, fromMs, toMs, tenantId);
    var instances =
        count(period, Entity.PROCESS_INSTANCE, ProcessInstanceFields.START_DATE, Instances.ROOT);
    var decisions =
        count(
            period,
            Entity.DECISION_INSTANCE,
            DecisionInstanceFields.EVALUATION_DATE,
            Condition.ALWAYS);
    var assignees =
        count(
            period,
            Entity.USER_TASK,
            UserTaskFields.CREATION_DATE,
            UserTaskFields.ASSIGNEE.exists(true),
            UserTaskFields.ASSIGNEE);
    return CompletableFuture.allOf(instances, decisions, assignees)
        .thenApply(_ -> report(instances.join(), decisions.join(), assignees.join()));
  }

  private record Period(TenantScope scope, long fromMs, long toMs, @Nullable String tenantId) {}

  /// By tenant, and then by further fields.
  private CompletableFuture<List<Tally.Group>> count(
      Period period, Entity entity, TypedField<Long> time, Condition counted, Field... further) {
    Field tenant = entity.tenantField();
    Condition condition =
        Condition.all(
            time.compare(Operator.GREATER_OR_EQUAL, period.fromMs),
            time.compare(Operator.LESS_OR_EQUAL, period.toMs),
            period.tenantId == null
                ? Condition.ALWAYS
                : Condition.compare(requireNonNull(tenant), Operator.EQUAL, period.tenantId),
            counted);
    List<Field> by = Stream.concat(Stream.of(tenant), Stream.of(further)).toList();
    return queries
        .count(period.scope, new Tally(entity, condition, by, null))
        .toCompletableFuture();
  }

  private static Report report(
      List<Tally.Group> instances, List<Tally.Group> decisions, List<Tally.Group> assignees) {
    var byTenant = new TreeMap<String, Usage>();
    for (Tally.Group group : instances) add(byTenant, group, new Usage(group.count(), 0, 0));
    for (Tally.Group group : decisions) add(byTenant, group, new Usage(0, group.count(), 0));
    for (Tally.Group group : assignees) add(byTenant, group, new Usage(0, 0, 1));
    // One person may work for several tenants.
    var total =
        new Usage(
            instances.stream().mapToLong(Tally.Group::count).sum(),
            decisions.stream().mapToLong(Tally.Group::count).sum(),
            assignees.stream().map(group -> group.values().getLast()).distinct().count());
    return new Report(total, byTenant);
  }

  private static void add(Map<String, Usage> byTenant, Tally.Group group, Usage some) {
    byTenant.merge(
        (String) group.values().getFirst(),
        some,
        (a, b) ->
            new Usage(
                a.processInstances() + b.processInstances(),
                a.decisionInstances() + b.decisionInstances(),
                a.assignees() + b.assignees()));
  }
}
