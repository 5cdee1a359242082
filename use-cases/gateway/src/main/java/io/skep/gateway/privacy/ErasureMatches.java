package io.skep.gateway.privacy;

import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.query.MatchReasons;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Preview;
import io.skep.port.in.query.Preview.Match;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Lists what an erasure has selected and why, for its dry run. Serves one call, which blocks.
final class ErasureMatches {
  private static final int MAX_REASONS = 10;
  private static final int MAX_LISTED_REASONS = Preview.MAX_MATCHES * MAX_REASONS;
  private static final List<String> CONTAINS = List.of("contains a value");

  private final Queries queries;
  private final TenantScope scope;
  private final ErasureRecord items;

  /// By the keys of the listed instances.
  private final Map<Long, Set<String>> reasons = new LinkedHashMap<>();

  /// The keys of the variables with a matching previous value.
  private final Set<Long> changedVariables = new HashSet<>();

  ErasureMatches(Queries queries, TenantScope scope, ErasureRecord items) {
    this.queries = queries;
    this.scope = scope;
    this.items = items;
    for (Item each : first(items.instances())) reasons.put(each.key(), new LinkedHashSet<>());
  }

  private static <T> List<T> first(List<T> all) {
    return all.stream().limit(Preview.MAX_MATCHES).toList();
  }

  List<Match> byFilter(Condition filter) {
    Condition extended = PreviousValueFilter.extend(filter);
    List<Hit> hits = instances(scope, extended);
    for (Match each :
        await(MatchReasons.of(queries, scope, Entity.PROCESS_INSTANCE, extended, hits)))
      for (String reason : each.reasons()) add(requireNonNull(each.processInstanceKey()), reason);
    return matches();
  }

  List<Match> byValues(SearchedValues values, List<Entity> entities) {
    if (reasons.isEmpty()) return matches();
    TenantScope all = scope.granting(Grants.ALL);
    for (Entity entity : entities) search(entity, ValueFields.scopeFor(entity, all), values);
    if (changedVariables.isEmpty()) return matches();
    Condition changed = VariableFields.VARIABLE_KEY.in(changedVariables);
    for (Hit variable : await(queries.all(all, Entity.VARIABLE, changed, false)))
      add(
          requireNonNull(VariableFields.PROCESS_INSTANCE_KEY.of(variable)),
          "previous value of variable " + VariableFields.NAME.of(variable));
    return matches();
  }

  private void search(Entity entity, TenantScope among, SearchedValues values) {
    List<Field> fields = ValueFields.of(entity).erasing();
    Field owner = entity.processInstanceField();
    if (fields.isEmpty() || owner == null || entity == Entity.MESSAGE) return;
    Condition listed = new Condition.Compare(owner, Operator.IN, List.copyOf(reasons.keySet()));
    // One match in a field gives the reason, so later pages skip the items that would repeat it.
    Field subject =
        switch (entity) {
          case VARIABLE -> VariableFields.VARIABLE_KEY;
          case VARIABLE_VALUE -> VariableValueFields.VARIABLE_KEY;
          default -> owner;
        };
    var explained = new LinkedHashMap<Field, Set<Long>>();
    for (Field field : fields) explained.put(field, new HashSet<>());
    Function<Search, CompletionStage<Hits>> pages =
        search ->
            queries.search(
                among, search.with(Condition.all(listed, unexplained(subject, explained, values))));
    MatchScan.run(
        pages,
        entity,
        listed,
        hits -> {
          for (Hit hit : hits)
            explained.forEach(
                (field, keys) -> {
                  if (explain(entity, field, hit, values) && keys.size() < MAX_LISTED_REASONS)
                    keys.add((Long) requireNonNull(hit.value(subject)));
                });
        });
  }

  private static Condition unexplained(
      Field subject, Map<Field, Set<Long>> explained, SearchedValues values) {
    var any = new ArrayList<Condition>();
    explained.forEach(
        (field, keys) ->
            any.add(
                Condition.all(
                    ValueFields.except(subject, keys),
                    ValueFields.containing(List.of(field), values))));
    return new Condition.Any(any);
  }

  /// Adds a reason and returns `true` if a field of the hit has one of the values.
  private boolean explain(Entity entity, Field field, Hit hit, SearchedValues values) {
    if (ValueFields.match(List.of(field), hit, values) != SearchedValues.Match.WORD) return false;
    long key = (Long) requireNonNull(hit.value(requireNonNull(entity.processInstanceField())));
    switch (entity) {
      case PROCESS_INSTANCE -> add(key, field.name());
      case VARIABLE -> add(key, "variable " + VariableFields.NAME.of(hit));
      case VARIABLE_VALUE -> {
        if (changedVariables.size() < MAX_LISTED_REASONS)
          changedVariables.add(VariableValueFields.VARIABLE_KEY.of(hit));
      }
      default -> add(key, entity.path() + "." + field.name());
    }
    return true;
  }

  private void add(long instanceKey, String reason) {
    Set<String> own = reasons.get(instanceKey);
    if (own != null && own.size() < MAX_REASONS) own.add(reason);
  }

  private List<Match> matches() {
    // A called instance is erased with its parent, even if the caller may not read it.
    var processes = new HashMap<Long, String>();
    for (Hit hit : instances(scope, Condition.ALWAYS))
      processes.put(hit.id(), PROCESS_DEFINITION_ID.of(hit));
    var matches = new ArrayList<Match>();
    for (Hit hit : instances(scope.granting(Grants.ALL), Condition.ALWAYS)) {
      long key = hit.id();
      matches.add(
          new Match(
              Entity.PROCESS_INSTANCE,
              Long.toString(key),
              key,
              processes.get(key),
              reasonsOf(hit)));
    }
    for (Item each : first(items.decisions())) matches.add(other(Entity.DECISION_INSTANCE, each));
    for (Item each : first(items.messages())) matches.add(other(Entity.MESSAGE, each));
    return first(matches);
  }

  private List<String> reasonsOf(Hit instance) {
    Set<String> own = requireNonNull(reasons.get(instance.id()));
    if (!own.isEmpty()) return List.copyOf(own);
    Long parent = PARENT_PROCESS_INSTANCE_KEY.of(instance);
    return parent == null ? CONTAINS : List.of("called by " + parent);
  }

  private static Match other(Entity entity, Item item) {
    return new Match(entity, Long.toString(item.key()), null, null, CONTAINS);
  }

  /// The listed instances that match a condition.
  private List<Hit> instances(TenantScope among, Condition condition) {
    if (reasons.isEmpty()) return List.of();
    Condition listed = Condition.all(PROCESS_INSTANCE_KEY.in(reasons.keySet()), condition);
    return await(queries.all(among, Entity.PROCESS_INSTANCE, listed, false));
  }
}
