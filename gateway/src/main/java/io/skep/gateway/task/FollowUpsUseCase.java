package io.skep.gateway.task;

import static io.skep.domain.view.TaskFields.ASSIGNEE;
import static io.skep.domain.view.TaskFields.COMPLETION_DATE;
import static io.skep.domain.view.TaskFields.FOLLOW_UP_DATE;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.stream.Collectors.toSet;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.task.FollowUps;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Compares the follow-up dates of tasks with the engine's clock, and lets assignees change them.
final class FollowUpsUseCase implements FollowUps {
  private final Queries queries;
  private final ClusterClock engineClock;
  private final Clock machineClock;

  @Inject
  FollowUpsUseCase(Queries queries, ClusterClock engineClock, Clock machineClock) {
    this.queries = queries;
    this.engineClock = engineClock;
    this.machineClock = machineClock;
  }

  /// Only a controlled clock can differ from the machine's, and reading it takes a command.
  private CompletionStage<Long> nowMs() {
    return engineClock.isControlled() ? engineClock.nowMs() : completedStage(machineClock.nowMs());
  }

  @Override
  public CompletionStage<Condition> postponed(boolean isPostponed) {
    return nowMs().thenApply(nowMs -> isPostponed ? postponedAt(nowMs) : notPostponedAt(nowMs));
  }

  private static Condition postponedAt(long nowMs) {
    return Condition.all(
        COMPLETION_DATE.exists(false), FOLLOW_UP_DATE.compare(Operator.GREATER, nowMs));
  }

  private static Condition notPostponedAt(long nowMs) {
    return new Condition.Any(
        List.of(
            FOLLOW_UP_DATE.exists(false),
            FOLLOW_UP_DATE.compare(Operator.LESS_OR_EQUAL, nowMs),
            COMPLETION_DATE.exists(true)));
  }

  @Override
  public CompletionStage<Set<Long>> postponedAmong(List<Hit> tasks) {
    List<Hit> dated =
        tasks.stream()
            .filter(task -> COMPLETION_DATE.of(task) == null && FOLLOW_UP_DATE.of(task) != null)
            .toList();
    if (dated.isEmpty()) return completedStage(Set.of());
    return nowMs()
        .thenApply(
            nowMs ->
                dated.stream()
                    .filter(task -> requireNonNull(FOLLOW_UP_DATE.of(task)) > nowMs)
                    .map(Hit::id)
                    .collect(toSet()));
  }

  @Override
  public CompletionStage<Command> change(
      TenantScope scope, @Nullable String username, long taskKey, String date) {
    var update =
        new UpdateUserTask(
            taskKey, JsonObject.of(List.of("followUpDate"), List.of(Json.quote(date))), "");
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenApply(
            task -> {
              TenantScope permitted = permitted(scope, username, task);
              if (TaskFields.IMPLEMENTATION.of(task) == TaskImplementation.JOB)
                throw new QueryRejectedException(
                    Rejection.Reason.INVALID_STATE,
                    "Expected a task whose dates can be changed, but task '%d' is job-based. Add zeebe:userTask to its element"
                        .formatted(taskKey));
              return permitted.restrict(update);
            });
  }

  /// The engine allows an update only with the permission to update, so the assignee's right to
  /// this one is checked here.
  private static TenantScope permitted(TenantScope scope, @Nullable String username, Hit task) {
    String assignee = requireNonNullElse(ASSIGNEE.of(task), "");
    String target = "task with key '%d'".formatted(task.id());
    if (!InboxUseCase.may(scope.grants(), TaskAction.COMPLETE, task, assignee))
      throw new ReadForbiddenException(TaskAction.COMPLETE.permits(), target);
    if (InboxUseCase.may(scope.grants(), TaskAction.UPDATE, task, assignee)) return scope;
    if (assignee.equals(username)) return PermissionBypass.toPostponeOwnTask(scope);
    throw new ReadForbiddenException(TaskAction.UPDATE.permits(), target);
  }
}
