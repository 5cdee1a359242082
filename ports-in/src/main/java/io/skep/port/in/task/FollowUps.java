package io.skep.port.in.task;

import io.skep.domain.engine.Command;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The follow-up dates of tasks. An open task is postponed until the engine's clock reaches its
/// follow-up date.
public interface FollowUps {

  /// Returns a condition that matches the tasks that are postponed now, or all other tasks.
  CompletionStage<Condition> postponed(boolean isPostponed);

  /// Returns the keys of those of the tasks that are postponed now.
  CompletionStage<Set<Long>> postponedAmong(List<Hit> tasks);

  /// Builds the command that sets a task's follow-up date. The caller must be allowed to complete
  /// the task, and either be its assignee or be allowed to update it. The stage fails like
  /// [io.skep.port.in.query.Queries#one], and with a [io.skep.domain.search.QueryRejectedException]
  /// for a job-based task.
  ///
  /// @param username of the caller; `null` without authentication
  /// @param date ISO 8601 with an offset; empty to remove the date
  CompletionStage<Command> change(
      TenantScope scope, @Nullable String username, long taskKey, String date);
}
