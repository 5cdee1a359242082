package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Assigns each value of each variable to the step that set it.
final class VariableTimeline {
  private final InstanceHistory history;
  private final ElementOrder order;
  private final Models models;
  private final Actors actors;
  private final Map<String, List<Run>> runsById;

  /// By scope, then by variable and age.
  private final Map<Long, List<VariableVersion>> byScope = new LinkedHashMap<>();

  VariableTimeline(InstanceHistory history, ElementOrder order, Models models, Actors actors) {
    this.history = history;
    this.order = order;
    this.models = models;
    this.actors = actors;
    runsById = history.runs().values().stream().collect(Collectors.groupingBy(Run::elementId));
    Map<Long, List<Hit>> former =
        history.formerValues().stream()
            .collect(
                Collectors.groupingBy(
                    each -> requireNonNull(VariableValueFields.VARIABLE_KEY.of(each))));
    for (Hit variable : history.variables())
      add(variable, former.getOrDefault(variable.id(), List.of()));
  }

  List<VariableVersion> all() {
    return byScope.values().stream().flatMap(List::stream).toList();
  }

  /// The values of an element's own variables; those of each variable oldest first.
  List<VariableVersion> of(Run run) {
    return byScope.getOrDefault(run.key(), List.of());
  }

  /// The variables that an element sees, by name.
  ///
  /// @param counts whether a value had been set by then
  Map<String, VariableVersion> visible(Run run, Predicate<VariableVersion> counts) {
    var visible = new HashMap<String, VariableVersion>();
    for (Run scope : history.scopesOf(run).reversed())
      for (VariableVersion each : byScope.getOrDefault(scope.key(), List.of()))
        if (counts.test(each)) visible.put(each.name(), each);
    return visible;
  }

  private record Guess(Moment moment, boolean isInferred) {}

  private void add(Hit variable, List<Hit> former) {
    long scopeKey = requireNonNull(VariableFields.SCOPE_KEY.of(variable));
    List<VariableVersion> versions = byScope.computeIfAbsent(scopeKey, _ -> new ArrayList<>());
    Run scope = history.runs().getOrDefault(scopeKey, history.process());
    Guess since = creation(variable, scope);
    for (Hit value : former) {
      versions.add(new VariableVersion(variable, value, false, since.moment, since.isInferred));
      Guess next = update(value, scope, since.moment);
      since = next.moment.isBefore(since.moment) ? new Guess(since.moment, true) : next;
    }
    versions.add(new VariableVersion(variable, variable, true, since.moment, since.isInferred));
  }

  /// The history has neither the time nor the element of a creation, only the variable's key.
  private Guess creation(Hit variable, Run scope) {
    long key = variable.id();
    String name = requireNonNull(VariableFields.NAME.of(variable));
    Moment before = order.at(key);
    Long setAtMs = actors.creationTimeOf(key);
    if (setAtMs != null)
      return new Guess(ElementOrder.variablesSet(before, setAtMs, scope.key()), false);
    if (scope.scopeKey() == 0 ? before.afterKey() == scope.key() : models.isInput(scope, name))
      return new Guess(order.at(scope.key()), false);
    Moment likely = null;
    for (Moment end : order.endsAround(key)) {
      Run run = history.run(end.elementKey());
      if (!run.isCompleted() || !history.scopesOf(run).contains(scope)) continue;
      if (run.key() == scope.key() ? scope.scopeKey() != 0 : models.isOutput(run, name))
        return new Guess(end, false);
      if (likely == null && models.receivesVariables(run) && !models.hasOutputMappings(run))
        likely = end;
    }
    if (likely != null) return new Guess(likely, true);
    Moment next = order.after(key);
    if (next != null && next.elementKey() == scope.key() && scope.scopeKey() != 0)
      return new Guess(next, true);
    return new Guess(ElementOrder.variablesSet(before, 0, scope.key()), true);
  }

  /// @param previous the step that set the value which is replaced
  private Guess update(Hit replaced, Run scope, Moment previous) {
    long timeMs = requireNonNullElse(VariableValueFields.REPLACED_DATE.of(replaced), 0L);
    String elementId = VariableValueFields.ELEMENT_ID.of(replaced);
    if (elementId == null) {
      boolean isCause = triggers(timeMs) || activates(timeMs);
      Moment before = order.lastBefore(previous.afterKey(), isCause ? timeMs : timeMs + 1);
      return new Guess(
          ElementOrder.variablesSet(before, timeMs, scope.key()), before.timeMs() == timeMs);
    }
    Run active = null;
    Moment first = null;
    for (Run run : runsById.getOrDefault(elementId, List.of())) {
      if (run.startMs() > timeMs || run.endMs() < timeMs) continue;
      if (!history.scopesOf(run).contains(scope)) continue;
      active = run;
      Moment end = order.end(run);
      // A loop can pass an element several times in one millisecond: each pass takes one update.
      if (end != null && run.endMs() == timeMs && previous.isBefore(end))
        if (first == null || end.isBefore(first)) first = end;
    }
    if (first != null) return new Guess(first, false);
    long elementKey = active == null ? scope.key() : active.key();
    Moment before = order.lastBefore(Math.max(previous.afterKey(), elementKey), timeMs);
    return new Guess(ElementOrder.variablesSet(before, timeMs, elementKey), active == null);
  }

  /// Whether an element started at this time although no earlier one completed, as in a
  /// modification.
  private boolean activates(long timeMs) {
    for (Run run : history.runs().values()) {
      if (run.startMs() == timeMs) return run.scopeKey() != 0;
      if (run.isCompleted()
          && run.endMs() == timeMs
          && run.scopeKey() != 0
          && !isAroundStartAt(run, timeMs)) return false;
    }
    return false;
  }

  private boolean isAroundStartAt(Run scope, long timeMs) {
    return history.runs().tailMap(scope.key(), false).values().stream()
        .anyMatch(run -> run.scopeKey() == scope.key() && run.startMs() == timeMs);
  }

  /// Whether an event occurred at this time, as a conditional event does when a variable changes.
  private boolean triggers(long timeMs) {
    return history.runs().values().stream()
        .anyMatch(
            run ->
                switch (run.type()) {
                  case INTERMEDIATE_CATCH_EVENT -> run.endMs() == timeMs;
                  case BOUNDARY_EVENT, EVENT_SUB_PROCESS -> run.startMs() == timeMs;
                  default -> false;
                });
  }
}
