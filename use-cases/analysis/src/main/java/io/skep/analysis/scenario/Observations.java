package io.skep.analysis.scenario;

import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects from the engine's events what the state forgets when elements end.
final class Observations {
  /// For a whole run. It ends a loop whose jobs a worker completes forever.
  private static final int MAX_EVENTS = 1_000_000;

  /// An element instance.
  record Seen(String id, InstanceState state) {}

  /// A process instance.
  static final class Instance {
    final long key;
    String processId = "";
    InstanceState state = InstanceState.ACTIVE;
    final List<String> path = new ArrayList<>();

    /// By key. Those that have ended are in the order of their ends.
    final LinkedHashMap<Long, Seen> elements = new LinkedHashMap<>();

    private final Map<String, Assignment> variables = new HashMap<>();

    private Instance(long key) {
      this.key = key;
    }

    /// The last value of a variable; `null` if it never had one.
    byte @Nullable [] variable(String name) {
      Assignment last = variables.get(name);
      return last == null ? null : last.value();
    }

    JsonObject variables() {
      var values = new TreeMap<String, byte[]>();
      variables.forEach((name, last) -> values.put(name, last.value()));
      return JsonObject.of(values);
    }
  }

  private final LinkedHashMap<Long, Instance> instances = new LinkedHashMap<>();
  private final Map<Visit, Integer> visits = new LinkedHashMap<>();
  private int events;

  void add(Event event) {
    if (++events > MAX_EVENTS)
      throw new StepFailure(
          "Expected the scenario to end within %d events, but it continued. The process may have an endless loop, or a timer that repeats too often"
              .formatted(MAX_EVENTS));
    switch (event) {
      case Assignment set when set.scopeKey() == set.processInstanceKey() ->
          instance(set.scopeKey()).variables.put(set.name(), set);
      case ElementActivating(Place place, _, _) -> {
        change(place, InstanceState.ACTIVE);
        if (!Visit.isCounted(place.element().type())) return;
        instance(place.processInstanceKey()).path.add(place.element().id());
        visit(place, place.element().id());
      }
      case FlowTaken taken -> visit(taken.place(), taken.flow().id());
      case ElementCompleted(Place place) -> change(place, InstanceState.COMPLETED);
      case ElementTerminated(Place place) -> change(place, InstanceState.TERMINATED);
      default -> {}
    }
  }

  private Instance instance(long key) {
    return instances.computeIfAbsent(key, Instance::new);
  }

  private void change(Place place, InstanceState state) {
    Instance instance = instance(place.processInstanceKey());
    instance.processId = place.definition().bpmnProcessId();
    if (place.key() == instance.key) instance.state = state;
    else if (place.element().type() != ElementType.AD_HOC_SUB_PROCESS_INNER_INSTANCE)
      instance.elements.putLast(place.key(), new Seen(place.element().id(), state));
  }

  private void visit(Place place, String id) {
    if (Mocks.isMock(place)) return;
    String file = place.definition().deployed().resource().name();
    visits.merge(new Visit(file, place.definition().bpmnProcessId(), id), 1, Integer::sum);
  }

  /// The first instance. Before it starts, an empty one with the key 0.
  Instance tested() {
    return instances.isEmpty() ? new Instance(0) : instances.firstEntry().getValue();
  }

  @Nullable Instance oldestOf(String processId) {
    return instances.values().stream()
        .filter(one -> one.processId.equals(processId))
        .findFirst()
        .orElse(null);
  }

  Map<Visit, Integer> visits() {
    return visits;
  }

  /// Whether any instance has reached a process, element or sequence flow, given as `ID` or
  /// `PROCESS/ID`.
  boolean hasVisited(String name) {
    return visits.keySet().stream()
        .flatMap(
            visit -> Stream.of(visit.id(), visit.processId(), visit.processId() + "/" + visit.id()))
        .anyMatch(name::equals);
  }
}
