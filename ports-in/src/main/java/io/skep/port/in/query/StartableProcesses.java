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
}
