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

/// What somebody needs to do a task of [Entity#TASK], whether it is a user task or has a job.
/// Answers fail as those of [Queries#one] do.
public interface Tasks {

  /// The form of a task.
  ///
  /// @param formKey 0 if it is embedded in the model
  /// @param version that of the process if it is embedded
  /// @param schema JSON, as its author has written it
  record Form(long formKey, String formId, long version, String tenantId, String schema) {}

  /// A variable that a task sees.
  ///
  /// @param variable of [Entity#VARIABLE]; a long value is cut
  record Seen(long taskKey, Hit variable) {}

  /// Its deployed or embedded form. Empty if it has none, or one that only others know.
  CompletionStage<Optional<Form>> form(TenantScope scope, long taskKey);

  /// What the model says about it, as text. Empty if it says nothing.
  CompletionStage<Optional<String>> documentation(TenantScope scope, long taskKey);

  /// Its model, reduced to what the diagram shows. Empty if the model has been deleted.
  CompletionStage<Optional<String>> diagram(TenantScope scope, long taskKey);

  /// Some variables of many tasks at once: those of a task itself, of the scope that it is in and
  /// of its process instance, for each name the innermost. Unknown tasks are left out.
  CompletionStage<List<Seen>> variables(TenantScope scope, List<Long> taskKeys, List<String> names);

  /// A new value for one member of a variable.
  ///
  /// @param path the variable's name, then one or more names of members or indexes of list items,
  ///   from 0
  /// @param value canonical JSON
  record MemberUpdate(List<String> path, String value) {}

  /// The command that completes a task in somebody's name, within the scope's tenants. Fails with a
  /// [QueryRejectedException] if the task has ended or is assigned to somebody else.
  ///
  /// @param members applied to the values that the task sees now, masked or not. It fails as well
  ///   if one has no place there
  /// @param username `null` if it is not known
  /// @param allowOverride whether it may be assigned to somebody else
  CompletionStage<Command> completion(
      TenantScope scope,
      long taskKey,
      JsonObject variables,
      List<MemberUpdate> members,
      @Nullable String username,
      boolean allowOverride);
}
