package io.skep.analysis.past;

import static io.skep.analysis.past.HistoryReader.number;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.search.Hits;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Reads process instances from the history, with one search for each kind of item.
public final class PastReader {
  private static final int MAX_ROWS = 50_000;

  /// Of one search.
  private static final int MAX_KEYS = 500;

  private static final int MAX_PARTIAL_INCIDENTS = 20;

  private final BiFunction<Entity, Condition, List<Hit>> search;
  private final Map<Long, Past> pasts = new HashMap<>();

  private PastReader(BiFunction<Entity, Condition, List<Hit>> search) {
    this.search = search;
  }

  /// Reads instances with whole values, and with the instances that they have called.
  ///
  /// @param memory an empty share for the result
  /// @return in the same order
  /// @throws NotReplayable if they are too large together
  public static List<Past> whole(HistoryReader history, List<Hit> instances, Share memory) {
    // An instance must not lack memory for its runs because of the others in its batch.
    long maxBytes = memory.limitBytes() / (instances.size() > 1 ? 4 : 1);
    var rows = new AtomicInteger();
    var reader =
        new PastReader(
            (entity, condition) -> {
              var hits = new ArrayList<Hit>();
              history.forEach(
                  entity,
                  condition,
                  entity != Entity.DECISION_INSTANCE,
                  hit -> {
                    if (rows.incrementAndGet() > MAX_ROWS)
                      throw NotReplayable.exceeds(MAX_ROWS, "history items");
                    if (!memory.tryTake(AnalysisMemory.bytesOf(hit)) || memory.bytes() > maxBytes)
                      throw NotReplayable.tooLarge();
                    hits.add(hit);
                  });
              return hits;
            });
    for (Hit instance : instances) reader.pasts.put(instance.id(), new Past(instance, false));
    reader.readCalled();
    reader.readItems();
    reader.each(Entity.JOB, JobFields.PROCESS_INSTANCE_KEY, (past, job) -> past.jobs().add(job));
    reader.each(
        Entity.DECISION_INSTANCE,
        DecisionInstanceFields.PROCESS_INSTANCE_KEY,
        (past, decision) -> past.decisions().add(decision));
    return instances.stream()
        .map(instance -> requireNonNull(reader.pasts.get(instance.id())))
        .toList();
  }

  /// Reads one instance with the beginnings of long values.
  ///
  /// @param focusKey the element instance to read if the instance is too large; 0 for those with an
  ///   incident
  /// @throws NotReplayable if even their scopes have too many values
  public static Past abbreviated(HistoryReader history, Hit instance, long focusKey) {
    try {
      return read(
          instance,
          false,
          (entity, own) ->
              entity == Entity.CAUSE
                  ? allOrNone(history.some(entity, own))
                  : all(history.some(entity, own)));
    } catch (NotReplayable _) {
      return part(history, instance, focusKey);
    }
  }

  private static Past part(HistoryReader history, Hit instance, long focusKey) {
    List<Hit> elements = withScopes(history, instance.id(), focusKey);
    var scopeKeys = new ArrayList<>(elements.stream().map(Hit::id).toList());
    scopeKeys.add(instance.id());
    List<Hit> variables =
        all(
            history.some(
                Entity.VARIABLE,
                Condition.all(
                    VariableFields.PROCESS_INSTANCE_KEY.equalTo(instance.id()),
                    VariableFields.SCOPE_KEY.in(scopeKeys))));
    List<Long> variableKeys = variables.stream().map(Hit::id).toList();
    return read(
        instance,
        true,
        (entity, own) ->
            switch (entity) {
              case ELEMENT_INSTANCE -> elements;
              case VARIABLE -> variables;
              case INCIDENT ->
                  all(
                      history.some(
                          entity,
                          Condition.all(own, IncidentFields.ELEMENT_INSTANCE_KEY.in(scopeKeys))));
              case VARIABLE_VALUE ->
                  variables.isEmpty()
                      ? List.of()
                      : all(
                          history.some(
                              entity,
                              Condition.all(
                                  own, VariableValueFields.VARIABLE_KEY.in(variableKeys))));
              default -> List.of();
            });
  }

  private static Past read(
      Hit instance, boolean isPartial, BiFunction<Entity, Condition, List<Hit>> search) {
    var past = new Past(instance, isPartial);
    var reader = new PastReader(search);
    reader.pasts.put(instance.id(), past);
    reader.readItems();
    return past;
  }

  private static List<Hit> all(Hits found) {
    if (isCut(found)) throw NotReplayable.tooLarge();
    return found.hits();
  }

  private static List<Hit> allOrNone(Hits found) {
    return isCut(found) ? List.of() : found.hits();
  }

  private static boolean isCut(Hits found) {
    return found.isCut() || found.hits().size() >= HistoryReader.MAX_ITEMS;
  }

  private static List<Hit> withScopes(HistoryReader history, long key, long focusKey) {
    Condition wanted =
        focusKey == 0
            ? ElementInstanceFields.HAS_INCIDENT.equalTo(true)
            : ElementInstanceFields.ELEMENT_INSTANCE_KEY.equalTo(focusKey);
    Condition own = ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key);
    var found = new ArrayList<Hit>();
    while (true) {
      List<Hit> level =
          history.page(
              Entity.ELEMENT_INSTANCE, Condition.all(own, wanted), MAX_PARTIAL_INCIDENTS, false);
      found.addAll(level);
      List<Long> outer =
          level.stream()
              .map(hit -> ElementRun.ofElement(hit).scopeKey())
              .filter(at -> at != key)
              .toList();
      if (outer.isEmpty()) return found;
      wanted = ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(outer);
    }
  }

  /// Reads one level of calls after another. In a recursive process, a called instance can be in
  /// the batch itself.
  private void readCalled() {
    for (List<Long> level = List.copyOf(pasts.keySet()); !level.isEmpty(); ) {
      var next = new ArrayList<Long>();
      each(
          Entity.PROCESS_INSTANCE,
          ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY,
          level,
          (caller, instance) -> {
            if (!pasts.containsKey(instance.id())) next.add(instance.id());
            caller
                .called()
                .add(pasts.computeIfAbsent(instance.id(), _ -> new Past(instance, false)));
          });
      level = next;
    }
  }

  private void readItems() {
    each(
        Entity.ELEMENT_INSTANCE,
        ElementInstanceFields.PROCESS_INSTANCE_KEY,
        (past, hit) -> past.runs().putIfAbsent(hit.id(), ElementRun.ofElement(hit)));
    each(
        Entity.INCIDENT,
        IncidentFields.PROCESS_INSTANCE_KEY,
        (past, hit) -> past.incidents().add(hit));
    var formerValues = new HashMap<Long, List<Hit>>();
    LongFunction<List<Hit>> of = key -> formerValues.computeIfAbsent(key, _ -> new ArrayList<>());
    each(
        Entity.VARIABLE,
        VariableFields.PROCESS_INSTANCE_KEY,
        (past, hit) -> past.variables().add(new PastVariable(hit, of.apply(hit.id()))));
    each(
        Entity.VARIABLE_VALUE,
        VariableValueFields.PROCESS_INSTANCE_KEY,
        (_, hit) -> of.apply(number(VariableValueFields.VARIABLE_KEY, hit)).add(hit));
    each(Entity.CAUSE, CauseFields.PROCESS_INSTANCE_KEY, (past, hit) -> past.causes().add(hit));
  }

  private void each(Entity entity, TypedField<Long> owner, BiConsumer<Past, Hit> taker) {
    each(entity, owner, List.copyOf(pasts.keySet()), taker);
  }

  private void each(
      Entity entity, TypedField<Long> owner, List<Long> keys, BiConsumer<Past, Hit> taker) {
    for (int from = 0; from < keys.size(); from += MAX_KEYS) {
      Condition own =
          keys.size() == 1
              ? owner.equalTo(keys.getFirst())
              : owner.in(keys.subList(from, Math.min(keys.size(), from + MAX_KEYS)));
      Supplier<List<Hit>> hits = () -> search.apply(entity, own);
      for (Hit hit : entity == Entity.CAUSE ? HistoryReader.ifSupported(hits) : hits.get())
        taker.accept(requireNonNull(pasts.get(number(owner, hit))), hit);
    }
  }
}
