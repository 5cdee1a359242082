package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceMigrated;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceModified;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentResolved;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.simulation.Tally.What;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The active entities of all partitions, tracked by their events. An element instance begins in a
/// scope that lives, ends once, and only after all that lives in it.
final class Living {
  private final Tally tally;
  private final Map<Long, Place> elements = new TreeMap<>();

  /// How many element instances live in each scope.
  private final Map<Long, Integer> children = new HashMap<>();

  private final Map<Long, IncidentCreated> incidents = new TreeMap<>();
  private final Map<Long, ProcessDefinition> definitions = new TreeMap<>();
  private final Set<Long> userTasks = new TreeSet<>();
  private final Set<Long> suspended = new TreeSet<>();
  private final Set<Long> migratedInstances = new TreeSet<>();

  Living(Tally tally) {
    this.tally = tally;
  }

  void follow(Event event) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) -> begin(place);
      case ElementEvent.ElementCompleted(Place place) -> end(place);
      case ElementEvent.ElementTerminated(Place place) -> end(place);
      case ElementEvent.ElementMigrated migrated ->
          elements.replace(migrated.key(), migrated.place());
      case ElementEvent.InstanceSuspended(Place place) -> {
        tally.count(What.INSTANCES_SUSPENDED);
        suspended.add(place.key());
      }
      case ElementEvent.InstanceResumed(Place place) -> suspended.remove(place.key());
      case ElementEvent.ProcessCalled _ -> tally.count(What.PROCESSES_CALLED);
      case IncidentCreated created -> {
        tally.count(What.INCIDENTS_RAISED);
        incidents.put(created.key(), created);
      }
      case IncidentResolved resolved -> incidents.remove(resolved.key());
      case UserTaskEvent task -> follow(task);
      case ProcessDeployed(var definition) -> definitions.put(definition.key(), definition);
      case DecisionEvaluated _ -> tally.count(What.DECISIONS_EVALUATED);
      case InstanceModified _ -> tally.count(What.INSTANCES_MODIFIED);
      case InstanceMigrated(long key, _) -> {
        tally.count(What.INSTANCES_MIGRATED);
        migratedInstances.add(key);
      }
      default -> {}
    }
  }

  private void follow(UserTaskEvent task) {
    switch (task.step()) {
      case CREATED -> userTasks.add(task.key());
      case CANCELED -> userTasks.remove(task.key());
      case COMPLETED -> {
        tally.count(What.USER_TASKS_COMPLETED);
        assertTrue(
            userTasks.remove(task.key()), () -> "user task %d ended twice".formatted(task.key()));
      }
      default -> {}
    }
  }

  private void begin(Place place) {
    assertTrue(
        place.scopeKey() == 0 || elements.containsKey(place.scopeKey()),
        () -> name(place) + " began in a scope that has ended");
    elements.put(place.key(), place);
    children.merge(place.scopeKey(), 1, Integer::sum);
  }

  private void end(Place place) {
    assertNotNull(elements.remove(place.key()), () -> name(place) + " ended twice");
    assertEquals(0, children.getOrDefault(place.key(), 0), () -> "what outlives " + name(place));
    children.merge(place.scopeKey(), -1, Integer::sum);
    suspended.remove(place.key());
  }

  private static String name(Place place) {
    return "'%s' with key %d".formatted(place.element().id(), place.key());
  }

  List<Place> processInstances() {
    return elements.values().stream().filter(place -> place.scopeKey() == 0).toList();
  }

  /// Element instances within a process instance.
  List<Place> within(Place instance) {
    return elements.values().stream()
        .filter(place -> place.scopeKey() != 0 && place.processInstanceKey() == instance.key())
        .toList();
  }

  List<IncidentCreated> incidents() {
    return List.copyOf(incidents.values());
  }

  List<Long> userTasks() {
    return List.copyOf(userTasks);
  }

  List<Long> suspended() {
    return List.copyOf(suspended);
  }

  boolean wasMigrated(long processInstanceKey) {
    return migratedInstances.contains(processInstanceKey);
  }

  /// The other versions of the same process.
  List<ProcessDefinition> versionsBeside(ProcessDefinition own) {
    return definitions.values().stream()
        .filter(
            other -> other.key() != own.key() && other.bpmnProcessId().equals(own.bpmnProcessId()))
        .toList();
  }
}
