package io.skep.analysis.explain;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Hits;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What the history has of one process instance. All lists are in the order of their keys.
///
/// @param runs by key, with the process instance
/// @param formerValues the values that variables had before they changed
/// @param isPartial whether the instance is too large, so that only some elements and the scopes
///   around them were read
record InstanceHistory(
    Hit instance,
    NavigableMap<Long, Run> runs,
    List<Hit> incidents,
    List<Hit> variables,
    List<Hit> formerValues,
    boolean isPartial) {

  private static final int MAX_PARTIAL_INCIDENTS = 20;

  /// @param focusKey the element instance to read if the instance is too large; 0 for those with an
  ///   incident
  /// @throws QueryRejectedException if even their scopes have too many values
  static InstanceHistory read(HistoryReader reader, Hit instance, long focusKey) {
    long key = instance.id();
    Hits elements =
        reader.some(
            Entity.ELEMENT_INSTANCE, ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key));
    InstanceHistory whole =
        HistoryReader.isComplete(elements) ? of(reader, instance, elements.hits(), false) : null;
    if (whole != null) return whole;
    InstanceHistory part = of(reader, instance, withScopes(reader, key, focusKey), true);
    if (part != null) return part;
    throw tooLarge(key);
  }

  static QueryRejectedException tooLarge(long key) {
    return new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Process instance %d is too large for this view: the limit is %d elements, variables and changes each, and less if memory is short"
            .formatted(key, HistoryReader.MAX_ITEMS));
  }

  private static List<Hit> withScopes(HistoryReader reader, long key, long focusKey) {
    Condition wanted =
        focusKey == 0
            ? ElementInstanceFields.HAS_INCIDENT.equalTo(true)
            : ElementInstanceFields.ELEMENT_INSTANCE_KEY.equalTo(focusKey);
    Condition own = ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key);
    var found = new ArrayList<Hit>();
    while (true) {
      List<Hit> level =
          reader
              .page(
                  Entity.ELEMENT_INSTANCE, Condition.all(own, wanted), MAX_PARTIAL_INCIDENTS, false)
              .hits();
      found.addAll(level);
      List<Long> outer =
          level.stream().map(hit -> Run.ofElement(hit).scopeKey()).filter(at -> at != key).toList();
      if (outer.isEmpty()) return found;
      wanted = ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(outer);
    }
  }

  private static @Nullable InstanceHistory of(
      HistoryReader reader, Hit instance, List<Hit> elements, boolean isPartial) {
    long key = instance.id();
    var runs = new TreeMap<Long, Run>();
    for (Hit each : elements) runs.put(each.id(), Run.ofElement(each));
    runs.put(key, Run.ofProcess(instance));
    Hits incidents =
        reader.some(
            Entity.INCIDENT,
            Condition.all(
                IncidentFields.PROCESS_INSTANCE_KEY.equalTo(key),
                isPartial
                    ? IncidentFields.ELEMENT_INSTANCE_KEY.in(runs.keySet())
                    : Condition.ALWAYS));
    Hits variables =
        reader.some(
            Entity.VARIABLE,
            Condition.all(
                VariableFields.PROCESS_INSTANCE_KEY.equalTo(key),
                isPartial ? VariableFields.SCOPE_KEY.in(runs.keySet()) : Condition.ALWAYS));
    if (!HistoryReader.isComplete(incidents) || !HistoryReader.isComplete(variables)) return null;
    List<Long> variableKeys = variables.hits().stream().map(Hit::id).toList();
    Hits former =
        variableKeys.isEmpty()
            ? Hits.NONE
            : reader.some(
                Entity.VARIABLE_VALUE,
                Condition.all(
                    VariableValueFields.PROCESS_INSTANCE_KEY.equalTo(key),
                    isPartial
                        ? VariableValueFields.VARIABLE_KEY.in(variableKeys)
                        : Condition.ALWAYS));
    if (!HistoryReader.isComplete(former)) return null;
    return new InstanceHistory(
        instance, runs, incidents.hits(), variables.hits(), former.hits(), isPartial);
  }

  Run process() {
    return run(instance.id());
  }

  /// @throws QueryRejectedException if the instance has no such element
  Run run(long key) {
    Run run = runs.get(key);
    if (run != null) return run;
    throw new QueryRejectedException(
        Rejection.Reason.NOT_FOUND,
        "Expected an element instance with key '%d' in process instance %d, but there is none"
            .formatted(key, instance.id()));
  }

  /// An element instance and the scopes around it, the innermost first.
  List<Run> scopesOf(Run run) {
    var scopes = new ArrayList<Run>();
    for (Run at = run; at != null; at = runs.get(at.scopeKey())) scopes.add(at);
    if (scopes.getLast().scopeKey() != 0) scopes.add(process());
    return scopes;
  }

  List<Hit> incidentsOf(Run run) {
    return incidents.stream().filter(each -> elementKeyOf(each) == run.key()).toList();
  }

  static long elementKeyOf(Hit incident) {
    return requireNonNullElse(IncidentFields.ELEMENT_INSTANCE_KEY.of(incident), 0L);
  }

  static boolean isActive(Hit incident) {
    return IncidentFields.STATE.of(incident) == IncidentState.ACTIVE;
  }
}
