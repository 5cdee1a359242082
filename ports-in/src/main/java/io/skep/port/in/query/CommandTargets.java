package io.skep.port.in.query;

import io.skep.domain.search.Search;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Finds the targets of commands for callers who may change them, but not necessarily read them.
/// The caller's tenants and masks apply. Results fail as those of [Queries] do.
public interface CommandTargets {

  /// The first page of a search among the instances that the caller may update, or among their jobs
  /// or subscriptions. The page is complete, even if that takes several reads.
  CompletionStage<List<Hit>> search(TenantScope scope, Search search);

  /// A task of the caller's tenants. This checks no permission, so none of the task's data may
  /// reach the caller before a command has done that.
  CompletionStage<Hit> task(TenantScope scope, long taskKey);

  /// The tenant of a process definition of the caller's tenants. This checks no permission, so the
  /// result is only for a command that does.
  CompletionStage<String> tenantOfProcess(TenantScope scope, long processDefinitionKey);

  /// Those of some element instances that are an iteration of a multi-instance activity, or inside
  /// one. This checks no permission: pass only the elements of jobs or tasks that the caller has.
  CompletionStage<Set<Long>> insideMultiInstance(TenantScope scope, Set<Long> elementInstanceKeys);
}
