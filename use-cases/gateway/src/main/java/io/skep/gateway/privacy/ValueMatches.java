package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.ReadRule;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Scan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The process instances, decision instances and messages that contain a value as a whole word.
final class ValueMatches {
  private static final Permit DELETE_DECISION = BatchType.DELETE_DECISION_INSTANCE.itemPermit();

  /// Can include running instances of other tenants, see [ValueFields#scopeFor].
  final Set<Long> instanceKeys = new LinkedHashSet<>();

  /// The decisions evaluated through the API. The others belong to their process instances.
  final Set<Item> decisions = new LinkedHashSet<>();

  final Set<Item> messages = new LinkedHashSet<>();

  private final Queries queries;
  private final TenantScope scope;
  private final Set<Long> evaluationKeys = new LinkedHashSet<>();

  private ValueMatches(Queries queries, TenantScope scope) {
    this.queries = queries;
    this.scope = scope;
  }

  /// Blocks. Fails with a [ReadForbiddenException] if the caller cannot read all items that can be
  /// erased, or cannot delete one of the decision instances.
  static ValueMatches find(
      Queries queries, StateReads state, TenantScope scope, SearchedValues values) {
    for (Entity entity : List.of(Entity.PROCESS_INSTANCE, Entity.DECISION_INSTANCE, Entity.MESSAGE))
      ReadRule.checkReadsAll(scope.grants(), entity);
    // A caller who may read all instances may also erase them by the values in their user tasks.
    var matches = new ValueMatches(queries, scope.granting(Grants.ALL));
    for (Entity entity : Entity.values()) matches.search(entity, values);
    matches.addEvaluations(scope.grants().reach(DELETE_DECISION));
    for (StateSearch.Found found : state.find(values, scope).found())
      if (found.part() == StateSearch.Part.BUFFERED_MESSAGES && found.isWord())
        matches.messages.add(new Item(found.key(), found.expiresAtMs()));
    InstanceSelection.checkCount(Math.max(matches.messages.size(), matches.decisions.size()));
    return matches;
  }

  private void search(Entity entity, SearchedValues values) {
    List<Field> fields = ValueFields.of(entity).erasing();
    if (fields.isEmpty()) return;
    Condition containing = ValueFields.containing(fields, values);
    TenantScope among = ValueFields.scopeFor(entity, scope);
    MatchScan.run(
        search -> queries.search(among, unmatched(search)),
        entity,
        containing,
        hits -> {
          for (Hit hit : hits)
            if (ValueFields.match(fields, hit, values) == Match.WORD) add(entity, hit);
          for (Set<?> each : List.of(instanceKeys, evaluationKeys, messages))
            InstanceSelection.checkCount(each.size());
        });
  }

  /// One match selects an instance, so later pages skip its other items.
  private Search unmatched(Search search) {
    Field owner = search.entity().processInstanceField();
    if (owner == null || search.entity() == Entity.MESSAGE) return search;
    return search.with(Condition.all(ValueFields.except(owner, instanceKeys), search.condition()));
  }

  private void add(Entity entity, Hit hit) {
    if (entity == Entity.MESSAGE)
      messages.add(new Item(hit.id(), requireNonNullElse(MessageFields.DEADLINE.of(hit), 0L)));
    else if (hit.value(requireNonNull(entity.processInstanceField())) instanceof Long key)
      instanceKeys.add(key);
    else evaluationKeys.add(DecisionInstanceFields.DECISION_EVALUATION_KEY.of(hit));
  }

  /// The other decisions of an evaluation have results that follow from the same input.
  private void addEvaluations(Reach deletable) {
    if (evaluationKeys.isEmpty()) return;
    Condition together = DecisionInstanceFields.DECISION_EVALUATION_KEY.in(evaluationKeys);
    decisions.addAll(
        await(
            Scan.of(queries, scope, Entity.DECISION_INSTANCE, together)
                .map(hit -> decision(hit, deletable))));
  }

  private static Item decision(Hit hit, Reach deletable) {
    String id = requireNonNull(DecisionInstanceFields.DECISION_DEFINITION_ID.of(hit));
    if (!deletable.has(id))
      throw new ReadForbiddenException(
          List.of(DELETE_DECISION),
          "instances of the decision '%s' that match the request".formatted(id));
    return new Item(
        hit.id(), requireNonNullElse(DecisionInstanceFields.EVALUATION_DATE.of(hit), 0L));
  }
}
