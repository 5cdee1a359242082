package io.skep.gateway.instance;

import static io.skep.domain.view.ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY;
import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The call hierarchy of process instances, read from the history.
final class InstanceTreesUseCase implements InstanceTrees {
  private final Queries queries;

  @Inject
  InstanceTreesUseCase(Queries queries) {
    this.queries = queries;
  }

  // ---- upwards

  @Override
  public CompletionStage<List<Hit>> callHierarchy(TenantScope scope, long processInstanceKey) {
    return queries
        .one(scope, PROCESS_INSTANCE, processInstanceKey)
        .thenCompose(instance -> callers(scope, instance, new ArrayList<>()));
  }

  private CompletionStage<List<Hit>> callers(TenantScope scope, Hit instance, List<Hit> found) {
    found.add(instance);
    Long parent = PARENT_PROCESS_INSTANCE_KEY.of(instance);
    if (parent == null) return completedFuture(found.reversed());
    return queries
        .search(scope, Search.one(PROCESS_INSTANCE, parent))
        .thenCompose(
            parents ->
                parents.hits().isEmpty()
                    ? completedFuture(found.reversed())
                    : callers(scope, parents.hits().getFirst(), found));
  }

  @Override
  public CompletionStage<Condition> variablesOfElement(
      TenantScope scope, long elementInstanceKey, long processInstanceKey) {
    return scopes(scope, elementInstanceKey, processInstanceKey, new ArrayList<>())
        .thenApply(VariableFields.SCOPE_KEY::in);
  }

  @Override
  public CompletionStage<Condition> effectiveVariablesOfElement(
      TenantScope scope, long elementInstanceKey, long processInstanceKey) {
    return scopes(scope, elementInstanceKey, processInstanceKey, new ArrayList<>())
        .thenCompose(scopes -> innermost(scope, scopes));
  }

  /// @param depth 0 for the innermost scope
  private record Variable(long key, @Nullable String name, int depth) {}

  private CompletionStage<Condition> innermost(TenantScope scope, List<Long> scopes) {
    Condition inScopes = VariableFields.SCOPE_KEY.in(scopes);
    return Scan.of(queries, scope.withoutReveals(), Entity.VARIABLE, inScopes)
        .map(
            hit ->
                new Variable(
                    requireNonNull(VariableFields.VARIABLE_KEY.of(hit)),
                    VariableFields.NAME.of(hit),
                    scopes.indexOf(VariableFields.SCOPE_KEY.of(hit))))
        .thenApply(
            variables -> {
              Map<String, Variable> byName = new LinkedHashMap<>();
              for (Variable each : variables)
                byName.merge(each.name, each, (a, b) -> a.depth <= b.depth ? a : b);
              return VariableFields.VARIABLE_KEY.in(
                  byName.values().stream().map(Variable::key).toList());
            });
  }

  /// The keys of an element instance and its enclosing scopes, up to the process instance.
  private CompletionStage<List<Long>> scopes(
      TenantScope scope, long element, long instance, List<Long> found) {
    found.add(element);
    if (element == instance) return completedFuture(found);
    return queries
        .search(scope, Search.one(ELEMENT_INSTANCE, element))
        .thenCompose(
            elements -> {
              List<Hit> hits = elements.hits();
              Long outer = hits.isEmpty() ? null : ELEMENT_INSTANCE_SCOPE_KEY.of(hits.getFirst());
              return scopes(scope, outer == null ? instance : outer, instance, found);
            });
  }

  // ---- downwards

  @Override
  public CompletionStage<Condition> incidentsOfInstance(
      TenantScope scope, long processInstanceKey) {
    return queries
        .one(scope, PROCESS_INSTANCE, processInstanceKey)
        .thenCompose(_ -> withCalled(scope, List.of(processInstanceKey)))
        .thenApply(IncidentFields.PROCESS_INSTANCE_KEY::in);
  }

  @Override
  public CompletionStage<Condition> incidentsOfElement(TenantScope scope, long elementInstanceKey) {
    List<Long> top = List.of(elementInstanceKey);
    return queries
        .one(scope, ELEMENT_INSTANCE, elementInstanceKey)
        .thenCompose(_ -> withDescendants(scope, ELEMENT_INSTANCE, ELEMENT_INSTANCE_SCOPE_KEY, top))
        .thenCompose(elements -> incidentsOfElements(scope, elements));
  }

  private CompletionStage<Condition> incidentsOfElements(TenantScope scope, List<Long> elements) {
    return Scan.of(queries, scope, PROCESS_INSTANCE, PARENT_ELEMENT_INSTANCE_KEY.in(elements))
        .map(Hit::id)
        .thenCompose(called -> withCalled(scope, called))
        .thenApply(
            instances ->
                new Condition.Any(
                    List.of(
                        IncidentFields.ELEMENT_INSTANCE_KEY.in(elements),
                        IncidentFields.PROCESS_INSTANCE_KEY.in(instances))));
  }

  private CompletionStage<List<Long>> withCalled(TenantScope scope, List<Long> instances) {
    return withDescendants(scope, PROCESS_INSTANCE, PARENT_PROCESS_INSTANCE_KEY, instances);
  }

  /// These keys and the keys of all their descendants.
  ///
  /// @param parent the field that holds the key of an item's parent
  private CompletionStage<List<Long>> withDescendants(
      TenantScope scope, Entity entity, TypedField<Long> parent, List<Long> keys) {
    return descend(scope, entity, parent, new ArrayList<>(keys), 0);
  }

  /// @param from index of the first key whose children are not in the family yet
  private CompletionStage<List<Long>> descend(
      TenantScope scope, Entity entity, TypedField<Long> parent, List<Long> family, int from) {
    if (from == family.size()) return completedFuture(family);
    int to = Math.min(family.size(), from + Page.MAX_LIMIT);
    return Scan.of(queries, scope, entity, parent.in(family.subList(from, to)))
        .map(Hit::id)
        .thenCompose(
            children -> {
              family.addAll(children);
              return descend(scope, entity, parent, family, to);
            });
  }
}
