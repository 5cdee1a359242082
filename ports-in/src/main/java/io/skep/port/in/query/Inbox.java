package io.skep.port.in.query;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// What a task opens to its people, who may have no permission on its instance or on documents.
/// Answers fail as those of [Queries#one] for the task do.
public interface Inbox {

  /// What a caller's permissions allow with a task, whatever its state and implementation.
  enum Action {
    /// Take it for oneself if nobody has it.
    CLAIM,
    /// Complete it as it is assigned now.
    COMPLETE,
    /// Claim it, and then complete it.
    CLAIM_AND_COMPLETE,
    /// Assign it to anybody, unassign it, or change its attributes.
    UPDATE
  }

  /// In the order of their declaration.
  ///
  /// @param task of [Entity#TASK]
  List<Action> permittedActions(Caller caller, Hit task);

  /// Holds of the items of [Entity#TASK] that are assigned to the caller, and of unassigned ones
  /// whose candidates have the caller or one of the caller's groups.
  ///
  /// @param caller who has a name
  Condition isFor(Caller caller);

  /// Whether an open, unassigned task has candidates of which none is a known user or group.
  ///
  /// @param task of [Entity#TASK]
  boolean hasUnknownCandidates(Hit task);

  /// Whether a task is open, and assigned to somebody who is certain not to be a user.
  ///
  /// @param task of [Entity#TASK]
  boolean hasUnknownAssignee(Hit task);

  /// Whether somebody to whom the caller wants to assign a task is certain not to be a user.
  ///
  /// @param task of [Entity#TASK]
  /// @throws ReadForbiddenException if the caller may not assign the task
  boolean isUnknownAssignee(Caller caller, Hit task, String assignee);

  /// Holds of the items of [Entity#TASK] in the scope for which [#hasUnknownAssignee] gives this.
  CompletionStage<Condition> withUnknownAssignee(TenantScope scope, boolean isUnknown);

  /// The keys of those of the tasks that are open and whose process instance is suspended.
  ///
  /// @param tasks of [Entity#TASK], found in this scope
  CompletionStage<Set<Long>> suspendedAmong(TenantScope scope, List<Hit> tasks);

  /// A process that has tasks.
  ///
  /// @param name that of its newest version with tasks; `null` if that has none
  record TaskProcess(String processDefinitionId, @Nullable String name) {}

  /// The processes of all open and ended tasks that the caller may read, in the order of their ids.
  CompletionStage<List<TaskProcess>> processes(TenantScope scope);

  /// Searches among the variables of a user task and of all scopes around it. A completed task has
  /// them as they were at completion, with what was entered.
  CompletionStage<Hits> variables(TenantScope scope, long userTaskKey, Search search);

  /// The same without those that a variable of the same name further inside hides.
  ///
  /// @param entity [Entity#USER_TASK] or [Entity#TASK]
  CompletionStage<Hits> effectiveVariables(
      TenantScope scope, Entity entity, long taskKey, Search search);

  /// Completes if the caller may read a document for a task: by a permission on documents, or
  /// because the task's variables or what was entered refer to it. Anybody can write an id into a
  /// variable, so a reference counts only with the hash, which the document then has to have.
  ///
  /// @param contentHash empty if none is known
  CompletionStage<Void> checkDocument(
      TenantScope scope, long taskKey, String documentId, String contentHash);

  /// Completes if the caller may upload a document for a task: it is open, and the caller may
  /// complete it, now or after claiming it.
  CompletionStage<UploadOwner> checkUpload(TenantScope scope, long taskKey);

  /// The tenant and the process instance of a task, which own the documents uploaded for it.
  record UploadOwner(String tenantId, long processInstanceKey) {}
}
