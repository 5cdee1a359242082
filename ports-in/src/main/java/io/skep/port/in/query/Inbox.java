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

/// Serves the users who work on a task: their permitted actions, and the variables and documents
/// that the task gives them access to, even without a permission on its instance or on documents.
/// The returned stages fail like [Queries#one] for the task.
public interface Inbox {

  /// An action that a caller's permissions allow on a task, regardless of the task's state and
  /// implementation.
  enum Action {
    /// Assign the task to oneself if it is unassigned.
    CLAIM,
    /// Complete the task with its current assignment.
    COMPLETE,
    /// Claim it, and then complete it.
    CLAIM_AND_COMPLETE,
    /// Assign the task to any user, unassign it, or change its attributes.
    UPDATE
  }

  /// Returns the actions that the caller may take on a task, in the order of their declaration.
  ///
  /// @param task of [Entity#TASK]
  List<Action> permittedActions(Caller caller, Hit task);

  /// Returns a condition on [Entity#TASK] that matches the tasks assigned to the caller, and the
  /// unassigned tasks whose candidates include the caller or one of the caller's groups.
  ///
  /// @param caller must have a name
  Condition isFor(Caller caller);

  /// Whether an open, unassigned task has candidates of which none is a known user or group.
  ///
  /// @param task of [Entity#TASK]
  boolean hasUnknownCandidates(Hit task);

  /// Whether a task is open, and its assignee is certainly not a user.
  ///
  /// @param task of [Entity#TASK]
  boolean hasUnknownAssignee(Hit task);

  /// Whether the assignee to whom the caller wants to assign a task is certainly not a user.
  ///
  /// @param task of [Entity#TASK]
  /// @throws ReadForbiddenException if the caller may not assign the task
  boolean isUnknownAssignee(Caller caller, Hit task, String assignee);

  /// Returns a condition on [Entity#TASK] that matches the tasks in the scope for which
  /// [#hasUnknownAssignee] equals `isUnknown`.
  CompletionStage<Condition> withUnknownAssignee(TenantScope scope, boolean isUnknown);

  /// The keys of those of the tasks that are open and whose process instance is suspended.
  ///
  /// @param tasks of [Entity#TASK], found in this scope
  CompletionStage<Set<Long>> suspendedAmong(TenantScope scope, List<Hit> tasks);

  /// A process that has tasks.
  ///
  /// @param name the name of its newest version with tasks; `null` if that version has no name
  record TaskProcess(String processDefinitionId, @Nullable String name) {}

  /// The processes of all open and ended tasks that the caller may read, in the order of their ids.
  CompletionStage<List<TaskProcess>> processes(TenantScope scope);

  /// Searches the variables of a user task and of all enclosing scopes. A completed task has the
  /// values from the time of its completion, including those that the user entered.
  CompletionStage<Hits> variables(TenantScope scope, long userTaskKey, Search search);

  /// Like [#variables], but omits variables that an inner variable of the same name shadows.
  ///
  /// @param entity [Entity#USER_TASK] or [Entity#TASK]
  CompletionStage<Hits> effectiveVariables(
      TenantScope scope, Entity entity, long taskKey, Search search);

  /// Completes if the caller may read a document for a task: with a permission on documents, or
  /// because the task's variables or entered values refer to it. Anyone can write an ID into a
  /// variable, so a reference counts only if it includes the hash, which the document must match.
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
