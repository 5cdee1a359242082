package io.skep.port.in.query;

import io.skep.domain.engine.Command;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Provides what a user needs to work on an [Entity#TASK], whether it is a user task or job-based:
/// its form, documentation, diagram and variables, and the command that completes it. The returned
/// stages fail like [Queries#one].
public interface Tasks {

  /// The form of a task.
  ///
  /// @param formKey 0 if the form is embedded in the model
  /// @param version the version of the process if the form is embedded
  /// @param schema JSON, as its author has written it
  record Form(long formKey, String formId, long version, String tenantId, String schema) {}

  /// A variable that is visible to a task.
  ///
  /// @param variable of [Entity#VARIABLE]; a long value is truncated
  record Seen(long taskKey, Hit variable) {}

  /// Returns the task's deployed or embedded form. Empty if it has none, or only an external one.
  CompletionStage<Optional<Form>> form(TenantScope scope, long taskKey);

  /// Returns the task's documentation from the model, as text. Empty if there is none.
  CompletionStage<Optional<String>> documentation(TenantScope scope, long taskKey);

  /// Returns the task's model, reduced to what the diagram shows. Empty if the model was deleted.
  CompletionStage<Optional<String>> diagram(TenantScope scope, long taskKey);

  /// Returns the named variables of many tasks at once, from each task, its enclosing scope and its
  /// process instance. The innermost variable of a name wins. Unknown tasks are omitted.
  CompletionStage<List<Seen>> variables(TenantScope scope, List<Long> taskKeys, List<String> names);

  /// A new value for one member of a variable.
  ///
  /// @param path the variable's name, then one or more names of members or indexes of list items,
  ///   from 0
  /// @param value canonical JSON
  record MemberUpdate(List<String> path, String value) {}

  /// Builds the command that completes a task on behalf of a user, within the scope's tenants.
  /// Fails with a [QueryRejectedException] if the task has ended or is assigned to another user.
  ///
  /// @param members applied to the values that the task sees now, masked or not. The call also
  ///   fails if a member's path does not fit these values
  /// @param username `null` if it is not known
  /// @param allowOverride whether the task may be assigned to another user
  CompletionStage<Command> completion(
      TenantScope scope,
      long taskKey,
      JsonObject variables,
      List<MemberUpdate> members,
      @Nullable String username,
      boolean allowOverride);
}
