package io.skep.gateway.task;

import static io.skep.domain.engine.process.usertask.TaskPostponements.EVERYONE;
import static io.skep.domain.view.TaskFields.ASSIGNEE;
import static io.skep.domain.view.TaskFields.COMPLETION_DATE;
import static io.skep.domain.view.TaskFields.DUE_DATE;
import static io.skep.domain.view.TaskFields.FOLLOW_UP_DATE;
import static io.skep.domain.view.TaskFields.POSTPONEMENTS;
import static io.skep.domain.view.TaskFields.USER_TASK_KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.usertask.TaskPostponements;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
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
import io.skep.port.in.task.Postponements;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Compares the postponements of tasks with their due dates and the engine's clock, and builds the
/// commands that change them.
final class PostponementsUseCase implements Postponements {
  private final Queries queries;

  private final ClusterClock engineClock;
  private final Clock machineClock;

  @Inject
  PostponementsUseCase(Queries queries, ClusterClock engineClock, Clock machineClock) {
    this.queries = queries;

    this.engineClock = engineClock;
    this.machineClock = machineClock;
  }

  /// Only a controlled clock can differ from the machine's, and reading it takes a command.
  private CompletionStage<Long> nowMs() {
    return engineClock.isControlled() ? engineClock.nowMs() : completedStage(machineClock.nowMs());
  }

  private static String memberOf(@Nullable String username) {
    return TaskPostponements.memberOf(requireNonNullElse(username, ""));
  }

  // ---- reading

  @Override
  public CompletionStage<Condition> postponed(@Nullable String username, boolean isPostponed) {
    return nowMs()
        .thenApply(nowMs -> postponedAt(nowMs, memberOf(username)))
        .thenApply(postponed -> isPostponed ? postponed : not(postponed));
  }

  @Override
  public CompletionStage<Condition> delayed(@Nullable String username, boolean isDelayed) {
    return nowMs()
        .thenApply(
            nowMs -> {
              Condition postponed = postponedAt(nowMs, memberOf(username));
              return isDelayed
                  ? any(followedUpAfter(nowMs), postponed)
                  : Condition.all(notFollowedUpAfter(nowMs), not(postponed));
            });
  }

  private static Condition followedUpAfter(long nowMs) {
    return Condition.all(
        COMPLETION_DATE.exists(false), FOLLOW_UP_DATE.compare(Operator.GREATER, nowMs));
  }

  private static Condition notFollowedUpAfter(long nowMs) {
    return any(
        FOLLOW_UP_DATE.exists(false),
        FOLLOW_UP_DATE.compare(Operator.LESS_OR_EQUAL, nowMs),
        COMPLETION_DATE.exists(true));
  }

  private Condition postponedAt(long nowMs, String member) {
    var isLater =
        new Condition.Compare(POSTPONEMENTS, Operator.GREATER, List.of(Long.toString(nowMs)));
    return Condition.all(
        COMPLETION_DATE.exists(false),
        any(DUE_DATE.exists(false), DUE_DATE.compare(Operator.GREATER, nowMs)),
        any(
            new Condition.Member(isLater, List.of(EVERYONE)),
            new Condition.Member(isLater, List.of(member))));
  }

  private static Condition any(Condition... conditions) {
    return new Condition.Any(List.of(conditions));
  }

  private static Condition not(Condition condition) {
    if (condition.equals(any())) return Condition.ALWAYS;
    return new Condition.Unrelated(
        new Condition.Related(Entity.TASK, USER_TASK_KEY, USER_TASK_KEY, condition));
  }

  @Override
  public CompletionStage<Map<Long, Delay>> delaysAmong(@Nullable String username, List<Hit> tasks) {
    List<Hit> dated =
        tasks.stream()
            .filter(task -> COMPLETION_DATE.of(task) == null)
            .filter(task -> POSTPONEMENTS.of(task) != null || FOLLOW_UP_DATE.of(task) != null)
            .toList();
    if (dated.isEmpty()) return completedStage(Map.of());
    return nowMs()
        .thenApply(
            nowMs -> {
              var delays = new HashMap<Long, Delay>();
              for (Hit task : dated) {
                long endMs = endMs(task, username);
                if (endMs > nowMs) delays.put(task.id(), new Delay(endMs));
                else if (requireNonNullElse(FOLLOW_UP_DATE.of(task), 0L) > nowMs)
                  delays.put(task.id(), new Delay(null));
              }
              return delays;
            });
  }

  /// Returns 0 if the task was not postponed for the user.
  private static long endMs(Hit task, @Nullable String username) {
    String json = POSTPONEMENTS.of(task);
    if (json == null) return 0;
    JsonObject all = JsonObject.ofCanonical(json.getBytes(UTF_8));
    return atMostUntilDue(
        task,
        Math.max(
            TaskPostponements.untilMs(all, EVERYONE),
            TaskPostponements.untilMs(all, memberOf(username))));
  }

  private static long atMostUntilDue(Hit task, long untilMs) {
    return Math.min(untilMs, requireNonNullElse(DUE_DATE.of(task), Long.MAX_VALUE));
  }

  // ---- changing

  @Override
  public CompletionStage<Command> postpone(
      TenantScope scope, @Nullable String username, long taskKey, long untilMs) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenCombine(
            nowMs(),
            (task, nowMs) -> {
              checkMay(TaskAction.COMPLETE, scope, task);
              if (untilMs <= nowMs)
                throw new QueryRejectedException(
                    Rejection.Reason.INVALID_ARGUMENT,
                    "Expected until to be in the future, but it is %s"
                        .formatted(Instant.ofEpochMilli(untilMs)));
              long endMs = atMostUntilDue(task, untilMs);
              if (endMs <= nowMs)
                throw new QueryRejectedException(
                    Rejection.Reason.INVALID_STATE,
                    "Expected to postpone task '%d', but it is overdue. Change its due date first"
                        .formatted(taskKey));
              return command(scope, username, taskKey, endMs);
            });
  }

  @Override
  public Command end(TenantScope scope, @Nullable String username, long taskKey) {
    return command(scope, username, taskKey, 0);
  }

  private static Command command(
      TenantScope scope, @Nullable String username, long taskKey, long untilMs) {
    return scope.restrict(new PostponeTask(taskKey, requireNonNullElse(username, ""), untilMs));
  }

  @Override
  public CompletionStage<List<Command>> setFollowUpDate(
      TenantScope scope, @Nullable String username, long taskKey, String date) {
    var update =
        new UpdateUserTask(
            taskKey, JsonObject.of(List.of("followUpDate"), List.of(Json.quote(date))), "");
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenApply(
            task -> {
              Command permitted = scopeToUpdate(scope, username, task).restrict(update);
              if (TaskFields.IMPLEMENTATION.of(task) == TaskImplementation.JOB)
                throw new QueryRejectedException(
                    Rejection.Reason.INVALID_STATE,
                    "Expected a task whose dates can be changed, but task '%d' is job-based. Add zeebe:userTask to its element"
                        .formatted(taskKey));
              String owner = ASSIGNEE.of(task) == null ? username : ASSIGNEE.of(task);
              long untilMs = atMostUntilDue(task, millisOf(date));
              return List.of(permitted, command(scope, owner, taskKey, untilMs));
            });
  }

  /// Returns 0 for an empty or invalid date. The engine rejects the update with an invalid one.
  private static long millisOf(String date) {
    try {
      return ZonedDateTime.parse(date).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      return 0;
    }
  }

  /// The engine allows an update only with the permission to update, so the assignee's right to
  /// this one is checked here.
  private static TenantScope scopeToUpdate(TenantScope scope, @Nullable String username, Hit task) {
    checkMay(TaskAction.COMPLETE, scope, task);
    if (username != null && username.equals(ASSIGNEE.of(task)))
      return PermissionBypass.toPostponeOwnTask(scope);
    checkMay(TaskAction.UPDATE, scope, task);
    return scope;
  }

  private static void checkMay(TaskAction action, TenantScope scope, Hit task) {
    if (!InboxUseCase.may(scope.grants(), action, task, requireNonNullElse(ASSIGNEE.of(task), "")))
      throw new ReadForbiddenException(action.permits(), "task with key '%d'".formatted(task.id()));
  }
}
