package io.skep.port.in.query;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// The processes that a caller may both read and start, and their start forms.
public interface StartableProcesses {

  /// Lists the default version of each process, unless only events can start it, as items of
  /// [Entity#PROCESS_DEFINITION] without their XML. At most [io.skep.domain.search.Page#MAX_LIMIT].
  CompletionStage<List<Hit>> list(Caller caller, TenantScope scope);

  /// The deployed or embedded start form of a process. Empty if it has none. Fails as [Queries#one]
  /// does, with a [ReadForbiddenException] if the caller may not start the process, and with a
  /// [QueryRejectedException] if its form is not deployed.
  CompletionStage<Optional<Tasks.Form>> form(
      Caller caller, TenantScope scope, long processDefinitionKey);

  /// The version whose start form a user gets.
  ///
  /// @param startsById whether to start the process by its ID, so that a rollout decides after the
  ///   submission. Otherwise it must be started by this key
  /// @param form empty if the version has none
  record Choice(
      long processDefinitionKey, long version, boolean startsById, Optional<Tasks.Form> form) {}

  /// Chooses the version for a user who wants to start the given one. That is the same version,
  /// unless it is the default of a rollout whose candidate has another start form: each call then
  /// draws one of both by the share. Fails as [#form] does.
  CompletionStage<Choice> choose(Caller caller, TenantScope scope, long processDefinitionKey);
}
