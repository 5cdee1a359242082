package io.skep.port.in.task;

import io.skep.domain.engine.Command;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The postponements of tasks. For a caller, an open task is postponed if its assignee has
/// postponed it, or if it is unassigned and the caller has. A postponement ends when the engine's
/// clock reaches its time or the task's due date, and when the assignee changes.
///
/// Each `username` is that of the caller, and `null` without authentication. The stages of commands
/// fail like [io.skep.port.in.query.Queries#one].
public interface Postponements {

  /// Why an open task is not to be worked on yet.
  ///
  /// @param untilMs when its postponement ends, in epoch milliseconds; `null` if only its follow-up
  ///   date is in the future
  record Delay(@Nullable Long untilMs) {}

  /// Returns a condition that matches the tasks that are postponed now, or all other tasks.
  CompletionStage<Condition> postponed(@Nullable String username, boolean isPostponed);

  /// Returns a condition that matches the open tasks that are postponed or have a future follow-up
  /// date, or all other tasks.
  CompletionStage<Condition> delayed(@Nullable String username, boolean isDelayed);

  /// Returns the delays of those tasks that have one, by task key.
  CompletionStage<Map<Long, Delay>> delaysAmong(@Nullable String username, List<Hit> tasks);

  /// Builds the command that postpones a task, at most until it is due. The stage fails with a
  /// [io.skep.domain.search.QueryRejectedException] if the time has passed, or the task is overdue.
  ///
  /// @param untilMs epoch milliseconds
  CompletionStage<Command> postpone(
      TenantScope scope, @Nullable String username, long taskKey, long untilMs);

  /// Builds the command that ends the caller's postponement of a task.
  Command end(TenantScope scope, @Nullable String username, long taskKey);

  /// Builds the commands that set a task's follow-up date, and postpone the task until then for its
  /// assignee, or else for the caller. The caller must be allowed to complete the task, and either
  /// be its assignee or be allowed to update it. The stage fails with a
  /// [io.skep.domain.search.QueryRejectedException] for a job-based task.
  ///
  /// @param date ISO 8601 with an offset; empty to remove the date and end the postponement
  /// @return commands to send in this order, each only if the previous one has succeeded
  CompletionStage<List<Command>> setFollowUpDate(
      TenantScope scope, @Nullable String username, long taskKey, String date);
}
