package io.skep.gateway.batch;

import static io.skep.domain.access.PermissionType.DELETE_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.view.DecisionInstanceFields.DECISION_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.gateway.query.InstanceStates.among;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.PermissionBypass;
import io.skep.gateway.query.ReadRule;
import io.skep.gateway.query.Scan;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.QueryRejectedException;
import io.skep.port.in.query.ReadForbiddenException;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Finds the items of a batch. A selection only adds conditions to the caller's filter, so it takes
/// nothing that a search with that filter does not find, and nothing that the caller may not do the
/// operation to.
final class BatchSelectionUseCase implements BatchSelection {
  private final Queries queries;
  private final InstanceTrees trees;

  @Inject
  BatchSelectionUseCase(Queries queries, InstanceTrees trees) {
    this.queries = queries;
    this.trees = trees;
  }

  @Override
  public CompletionStage<List<BatchItem>> select(
      TenantScope scope, BatchType type, Condition asked) {
    Condition permitted = permitted(scope, type);
    Condition filter = permitted.equals(Condition.ALWAYS) ? asked : Condition.all(permitted, asked);
    try {
      return switch (type) {
        // What they have called ends with them.
        case CANCEL_PROCESS_INSTANCE ->
            instances(scope, Condition.all(Instances.ROOT, running(filter)));
        case MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE -> instances(scope, running(filter));
        case SUSPEND_PROCESS_INSTANCE ->
            instances(scope, among(List.of(ProcessInstanceState.ACTIVE), filter));
        case RESUME_PROCESS_INSTANCE ->
            instances(scope, among(List.of(ProcessInstanceState.SUSPENDED), filter));
        case DELETE_PROCESS_INSTANCE -> instances(scope, among(Instances.ENDED_STATES, filter));
        case RESOLVE_INCIDENT ->
            new IncidentSelection(queries, scope, permitted).of(running(filter));
        case UPDATE_JOB ->
            items(scope, Entity.JOB, Condition.all(JobFields.END_TIME.exists(false), filter));
        case RESCHEDULE_TIMER, TRIGGER_TIMER -> items(scope, Entity.TIMER, filter);
        case DELETE_DECISION_INSTANCE -> items(scope, Entity.DECISION_INSTANCE, filter);
      };
    } catch (QueryRejectedException rejected) {
      return CompletableFuture.failedStage(rejected);
    }
  }

  /// The instances, jobs, timers or decision instances that the caller may do an operation to.
  static Condition permitted(TenantScope scope, BatchType type) {
    return ReadRule.within(
        scope.grants().reach(type.itemPermit()),
        switch (type) {
          case DELETE_DECISION_INSTANCE -> DECISION_DEFINITION_ID;
          case RESCHEDULE_TIMER, TRIGGER_TIMER -> TimerFields.PROCESS_DEFINITION_ID;
          case UPDATE_JOB -> JobFields.PROCESS_DEFINITION_ID;
          default -> PROCESS_DEFINITION_ID;
        });
  }

  private static Condition running(Condition filter) {
    return among(Instances.RUNNING_STATES, filter);
  }

  @Override
  public CompletionStage<List<BatchItem>> incidentsOf(TenantScope scope, long processInstanceKey) {
    TenantScope updatable = PermissionBypass.toInstancesWith(UPDATE_PROCESS_INSTANCE, scope);
    return target(scope, UPDATE_PROCESS_INSTANCE, processInstanceKey)
        .thenCompose(_ -> trees.incidentsOfInstance(updatable, processInstanceKey))
        .thenCompose(among -> incidents(updatable, among));
  }

  /// The instance that a command names, if the caller has the command's permission on its process.
  private CompletionStage<Hit> target(TenantScope scope, PermissionType permission, long key) {
    var permit = new Permit(ResourceType.PROCESS_DEFINITION, permission);
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.PROCESS_INSTANCE, key)
        .thenApply(
            found -> {
              if (isIn(scope.grants().reach(permit), PROCESS_DEFINITION_ID.of(found))) return found;
              throw new ReadForbiddenException(
                  List.of(permit), "process instance with key '%d'".formatted(key));
            });
  }

  private static boolean isIn(Reach reach, @Nullable String id) {
    return id == null ? reach.isAll() : reach.has(id);
  }

  @Override
  public CompletionStage<List<BatchItem>> endedInstance(
      TenantScope scope, long processInstanceKey) {
    return target(scope, DELETE_PROCESS_INSTANCE, processInstanceKey)
        .thenApply(
            found -> {
              if (Instances.ENDED_STATES.stream().anyMatch(state -> state == STATE.of(found)))
                return List.of(item(Entity.PROCESS_INSTANCE, found));
              throw new QueryRejectedException(
                  Rejection.Reason.INVALID_STATE,
                  "Expected process instance '%d' to have ended, but it is %s"
                      .formatted(processInstanceKey, STATE.of(found)));
            });
  }

  @Override
  public CompletionStage<List<BatchItem>> decisionsOf(TenantScope scope, long evaluationKey) {
    Condition together = DecisionInstanceFields.DECISION_EVALUATION_KEY.equalTo(evaluationKey);
    var permit = new Permit(ResourceType.DECISION_DEFINITION, DELETE_DECISION_INSTANCE);
    Reach reach = scope.grants().reach(permit);
    return queries
        .all(PermissionBypass.toFindTarget(scope), Entity.DECISION_INSTANCE, together, false)
        .thenApply(
            found -> {
              if (found.isEmpty())
                throw QueryRejectedException.notFound("decision evaluation", evaluationKey);
              if (found.stream().allMatch(each -> isIn(reach, DECISION_DEFINITION_ID.of(each))))
                return found.stream().map(each -> item(Entity.DECISION_INSTANCE, each)).toList();
              throw new ReadForbiddenException(
                  List.of(permit), "decisions of evaluation '%d'".formatted(evaluationKey));
            });
  }

  private CompletionStage<List<BatchItem>> instances(TenantScope scope, Condition condition) {
    return items(scope, Entity.PROCESS_INSTANCE, condition);
  }

  private CompletionStage<List<BatchItem>> incidents(TenantScope scope, Condition condition) {
    Condition active = IncidentFields.STATE.equalTo(IncidentState.ACTIVE);
    return items(scope, Entity.INCIDENT, Condition.all(active, condition));
  }

  private CompletionStage<List<BatchItem>> items(
      TenantScope scope, Entity entity, Condition condition) {
    var items = new ArrayList<BatchItem>();
    return Scan.of(queries, scope, entity, condition)
        .forEachPage(
            hits -> {
              for (Hit hit : hits) items.add(item(entity, hit));
              return checkSize(items);
            })
        .thenApply(_ -> items);
  }

  static CompletionStage<Void> checkSize(Collection<BatchItem> items) {
    if (items.size() <= Batches.MAX_ITEMS) return completedFuture(null);
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_ARGUMENT,
        "Expected the filter to match at most %d items, but it matches more: narrow it down"
            .formatted(Batches.MAX_ITEMS));
  }

  static BatchItem item(Entity entity, Hit hit) {
    Object instanceKey = hit.value(requireNonNull(entity.processInstanceField()));
    return new BatchItem(hit.id(), instanceKey == null ? hit.id() : (long) instanceKey);
  }
}
