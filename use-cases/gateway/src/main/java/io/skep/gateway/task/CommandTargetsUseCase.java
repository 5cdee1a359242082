package io.skep.gateway.task;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Searches with the permission that a command needs, in place of the permission to read.
final class CommandTargetsUseCase implements CommandTargets {
  private final Queries queries;

  @Inject
  CommandTargetsUseCase(Queries queries) {
    this.queries = queries;
  }

  @Override
  public CompletionStage<List<Hit>> search(TenantScope scope, Search search) {
    return fill(
        PermissionBypass.toInstancesWith(PermissionType.UPDATE_PROCESS_INSTANCE, scope),
        search,
        new ArrayList<>());
  }

  private CompletionStage<List<Hit>> fill(TenantScope scope, Search search, List<Hit> found) {
    var rest = new Page(search.page().limit() - found.size(), found.size(), null, null);
    return queries
        .search(
            scope,
            new Search(search.entity(), search.condition(), search.orders(), rest, search.whole()))
        .thenCompose(
            page -> {
              found.addAll(page.hits());
              return page.isCut() && !page.hits().isEmpty()
                  ? fill(scope, search, found)
                  : completedFuture(found);
            });
  }

  @Override
  public CompletionStage<Hit> task(TenantScope scope, long taskKey) {
    return queries.one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey);
  }

  @Override
  public CompletionStage<String> tenantOfProcess(TenantScope scope, long processDefinitionKey) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.PROCESS_DEFINITION, processDefinitionKey)
        .thenApply(definition -> requireNonNull(ProcessDefinitionFields.TENANT_ID.of(definition)));
  }

  /// Makes one search for each level of nesting.
  @Override
  public CompletionStage<Set<Long>> insideMultiInstance(TenantScope scope, Set<Long> keys) {
    if (keys.isEmpty()) return completedFuture(Set.of());
    Condition wanted = ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(List.copyOf(keys));
    return queries
        .all(PermissionBypass.toFindTarget(scope), Entity.ELEMENT_INSTANCE, wanted, false)
        .thenCompose(
            elements -> {
              var inside = new HashSet<Long>();
              var parents = new HashMap<Long, Long>();
              for (Hit each : elements) {
                Long parent = ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.of(each);
                if (ElementInstanceFields.TYPE.of(each) == BpmnElementType.MULTI_INSTANCE_BODY)
                  inside.add(each.id());
                else if (parent != null && parent != each.id()) parents.put(each.id(), parent);
              }
              return insideMultiInstance(scope, Set.copyOf(parents.values()))
                  .thenApply(
                      outer -> {
                        parents.forEach(
                            (key, parent) -> {
                              if (outer.contains(parent)) inside.add(key);
                            });
                        return inside;
                      });
            });
  }
}
