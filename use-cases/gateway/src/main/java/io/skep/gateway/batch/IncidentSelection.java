package io.skep.gateway.batch;

import static io.skep.domain.view.ProcessInstanceFields.HAS_INCIDENT;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentState;
import io.skep.gateway.query.Instances;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Collects the active incidents of some process instances and of the instances that they have
/// called, at any depth. An incident is taken once, even if several selected instances lead to it.
final class IncidentSelection {
  private final Queries queries;
  private final TenantScope scope;
  private final Condition permitted;
  private final Set<BatchItem> items = new LinkedHashSet<>();
  private final Set<Long> visited = new HashSet<>();

  /// @param permitted the instances whose incidents the caller may resolve
  IncidentSelection(Queries queries, TenantScope scope, Condition permitted) {
    this.queries = queries;
    this.scope = scope;
    this.permitted = permitted;
  }

  /// Call it once.
  CompletionStage<List<BatchItem>> of(Condition instances) {
    return add(instances).thenApply(_ -> List.copyOf(items));
  }

  private CompletionStage<Void> add(Condition instances) {
    Condition incidents =
        Condition.all(
            IncidentFields.STATE.equalTo(IncidentState.ACTIVE),
            Instances.having(IncidentFields.PROCESS_INSTANCE_KEY, instances));
    // The flag is also set for all callers of an instance with an incident.
    Condition callers = Condition.all(instances, HAS_INCIDENT.equalTo(true));
    return Scan.of(queries, scope, Entity.INCIDENT, incidents)
        .forEachPage(this::take)
        .thenCompose(
            _ ->
                Scan.of(queries, scope, Entity.PROCESS_INSTANCE, callers)
                    .forEachPage(this::addCalledBy));
  }

  private CompletionStage<Void> take(List<Hit> incidents) {
    for (Hit hit : incidents) items.add(BatchSelectionUseCase.item(Entity.INCIDENT, hit));
    return BatchSelectionUseCase.checkSize(items);
  }

  private CompletionStage<Void> addCalledBy(List<Hit> instances) {
    List<Long> keys = instances.stream().map(Hit::id).filter(visited::add).toList();
    if (keys.isEmpty()) return completedFuture(null);
    return add(Condition.all(permitted, Instances.RUNNING, PARENT_PROCESS_INSTANCE_KEY.in(keys)));
  }
}
