package io.skep.analysis.scenario;

import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Collects from the engine's events what the state forgets when elements end.
final class Observations {
  /// For a whole run. It ends a loop whose jobs a worker completes forever.
  private static final int MAX_EVENTS = 1_000_000;

  private final List<String> path = new ArrayList<>();
  private final Map<Visit, Integer> visits = new LinkedHashMap<>();
  private final Map<String, Assignment> variables = new HashMap<>();
  private InstanceState state = InstanceState.ACTIVE;
  private long instanceKey;
  private int events;

  void add(Event event) {
    if (++events > MAX_EVENTS)
      throw new StepFailure(
          "Expected the scenario to end within %d events, but it continued. The process may have an endless loop, or a timer that repeats too often"
              .formatted(MAX_EVENTS));
    switch (event) {
      case InstanceCreated created when instanceKey == 0 ->
          instanceKey = created.processInstanceKey();
      // Start variables are set before their instance is announced.
      case Assignment set when instanceKey == 0 || set.scopeKey() == instanceKey ->
          variables.put(set.name(), set);
      case ElementActivating entered when Visit.isCounted(entered.place().element().type()) -> {
        Place place = entered.place();
        if (place.processInstanceKey() == instanceKey) path.add(place.element().id());
        visit(place, place.element().id());
      }
      case FlowTaken taken -> visit(taken.place(), taken.flow().id());
      case ElementCompleted ended when ended.key() == instanceKey ->
          state = InstanceState.COMPLETED;
      case ElementTerminated ended when ended.key() == instanceKey ->
          state = InstanceState.TERMINATED;
      default -> {}
    }
  }

  private void visit(Place place, String id) {
    if (Mocks.isMock(place)) return;
    String file = place.definition().deployed().resource().name();
    visits.merge(new Visit(file, place.definition().bpmnProcessId(), id), 1, Integer::sum);
  }

  /// The key of the tested instance; 0 before it starts.
  long instanceKey() {
    return instanceKey;
  }

  InstanceState state() {
    return state;
  }

  List<String> path() {
    return path;
  }

  Map<Visit, Integer> visits() {
    return visits;
  }

  /// Whether any instance has reached an element or sequence flow, given as `ID` or `PROCESS/ID`.
  boolean hasVisited(String name) {
    return visits.keySet().stream()
        .anyMatch(
            visit -> name.equals(visit.id()) || name.equals(visit.processId() + "/" + visit.id()));
  }

  /// The last value of a variable of the tested instance; `null` if it never had one.
  byte @Nullable [] variable(String name) {
    Assignment last = variables.get(name);
    return last == null ? null : last.value();
  }
}
