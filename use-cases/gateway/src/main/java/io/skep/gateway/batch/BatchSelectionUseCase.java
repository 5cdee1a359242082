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
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.MatchReasons;
import io.skep.gateway.query.ReadRule;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.IncidentSummary;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Preview;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Scan;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Finds the items of a batch operation. It only adds conditions to the caller's filter, so it
/// selects only items that a search with that filter finds, and on which the caller may perform the
/// operation.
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
      TenantScope scope, BatchType type, Condition filter) {
    return completedFuture(filter)
        .thenCompose(
            _ ->
                type == BatchType.RESOLVE_INCIDENT
                    ? new IncidentSelection(queries, scope, permitted(scope, type))
                        .of(running(within(scope, type, filter)))
                    : items(scope, entityOf(type), selected(scope, type, filter)));
  }

  @Override
  public CompletionStage<List<BatchItem>> select(
      TenantScope scope, BatchType type, Condition filter, ExpectedCount expected) {
    return select(scope, type, filter)
        .thenCompose(
            items -> {
              boolean areIncidents = type == BatchType.RESOLVE_INCIDENT;
              CompletionStage<List<BatchItem>> counted =
                  areIncidents && !expected.equals(ExpectedCount.ANY)
                      ? items(scope, entityOf(type), selected(scope, type, filter))
                      : completedFuture(items);
              return counted.thenAccept(all -> expected.check(all.size())).thenApply(_ -> items);
            });
  }

  @Override
  public CompletionStage<Preview> preview(TenantScope scope, BatchType type, Condition filter) {
    Entity entity = entityOf(type);
    var items = new ArrayList<BatchItem>();
    var listed = new ArrayList<Hit>();
    return completedFuture(filter)
        .thenCompose(
            _ ->
                Scan.of(queries, scope, entity, selected(scope, type, filter))
                    .forEachPage(
                        hits -> {
                          for (Hit hit : hits) {
                            items.add(item(entity, hit));
                            if (listed.size() < Preview.MAX_MATCHES) listed.add(hit);
                          }
                          return checkSize(items);
                        }))
        .thenCompose(_ -> MatchReasons.of(queries, scope, entity, filter, listed))
        .thenApply(matches -> new Preview(items.size(), matches));
  }

  @Override
  public CompletionStage<IncidentSummary> summarize(TenantScope scope, List<BatchItem> incidents) {
    return IncidentSummaries.of(queries, scope, incidents);
  }

  private static Entity entityOf(BatchType type) {
    return switch (type) {
      case UPDATE_JOB -> Entity.JOB;
      case UPDATE_VARIABLE -> Entity.INCIDENT;
      case RESCHEDULE_TIMER, TRIGGER_TIMER -> Entity.TIMER;
      case DELETE_DECISION_INSTANCE -> Entity.DECISION_INSTANCE;
      default -> Entity.PROCESS_INSTANCE;
    };
  }

  /// @throws QueryRejectedException if the filter's state excludes all that the type applies to
  private static Condition selected(TenantScope scope, BatchType type, Condition asked) {
    Condition filter = within(scope, type, asked);
    return switch (type) {
      // Called instances are cancelled with their root instance.
      case CANCEL_PROCESS_INSTANCE -> Condition.all(Instances.ROOT, running(filter));
      case MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE -> running(filter);
      case SUSPEND_PROCESS_INSTANCE -> among(List.of(ProcessInstanceState.ACTIVE), filter);
      case RESUME_PROCESS_INSTANCE -> among(List.of(ProcessInstanceState.SUSPENDED), filter);
      case DELETE_PROCESS_INSTANCE -> among(Instances.ENDED_STATES, filter);
      case RESOLVE_INCIDENT ->
          Condition.all(running(filter), ProcessInstanceFields.HAS_INCIDENT.equalTo(true));
      case UPDATE_VARIABLE ->
          Condition.all(IncidentFields.STATE.equalTo(IncidentState.ACTIVE), filter);
      case UPDATE_JOB -> Condition.all(JobFields.END_TIME.exists(false), filter);
      case RESCHEDULE_TIMER, TRIGGER_TIMER, DELETE_DECISION_INSTANCE -> filter;
    };
  }

  private static Condition within(TenantScope scope, BatchType type, Condition asked) {
    Condition permitted = permitted(scope, type);
    return permitted.equals(Condition.ALWAYS) ? asked : Condition.all(permitted, asked);
  }

  /// The instances, jobs, timers or decision instances on which the caller may perform an
  /// operation.
  static Condition permitted(TenantScope scope, BatchType type) {
    return ReadRule.within(
        scope.grants().reach(type.itemPermit()),
        switch (type) {
          case DELETE_DECISION_INSTANCE -> DECISION_DEFINITION_ID;
          case RESCHEDULE_TIMER, TRIGGER_TIMER -> TimerFields.PROCESS_DEFINITION_ID;
          case UPDATE_JOB -> JobFields.PROCESS_DEFINITION_ID;
          case UPDATE_VARIABLE -> IncidentFields.PROCESS_DEFINITION_ID;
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
