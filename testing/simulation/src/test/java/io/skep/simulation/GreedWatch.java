package io.skep.simulation;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.variable.VariableEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/// Derives the size of the state, the outcome of the greedy processes and the progress of the
/// modest one from the events of a partition. It knows nothing of queues and holds.
final class GreedWatch {
  static final String MODEST = "task";

  /// At this size, the heap reaches the limit for new instances.
  private static final double SHORT_SIZE = 1_500;

  /// At this size, it reaches the limit beyond which other processes are refused too.
  private static final double FULL_SIZE = 4_000;

  private final Map<String, Integer> outcome = new TreeMap<>();
  private final Set<Long> scopesOfLargeValues = new HashSet<>();

  /// The simulated time at which each running instance of the modest process began.
  private final SequencedMap<Long, Long> modest = new LinkedHashMap<>();

  private int greedyElements;
  private int modestEnded;

  void follow(Event event, long nowMs) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) -> {
        if (!isModest(place)) greedyElements++;
        else if (place.scopeKey() == 0) modest.put(place.key(), nowMs);
      }
      case ElementEvent.ElementCompleted(Place place) -> ended(place, "completed");
      case ElementEvent.ElementTerminated(Place place) -> ended(place, "terminated");
      case VariableEvent.VariableCreated variable
          when variable.value().length >= Greed.LARGE_VALUE_BYTES ->
          scopesOfLargeValues.add(variable.scopeKey());
      case IncidentCreated incident -> throw new AssertionError(incident.message());
      default -> {}
    }
  }

  private static boolean isModest(Place place) {
    return place.definition().bpmnProcessId().equals(MODEST);
  }

  private void ended(Place place, String how) {
    if (isModest(place)) {
      if (modest.remove(place.key()) != null) modestEnded++;
      return;
    }
    greedyElements--;
    scopesOfLargeValues.remove(place.key());
    String id = place.definition().bpmnProcessId() + "/" + place.element().id();
    outcome.merge(id + " " + how, 1, Integer::sum);
  }

  /// The element instances and large values of the greedy processes.
  int size() {
    return greedyElements + scopesOfLargeValues.size();
  }

  /// The used part of the heap. Beyond the limit for new instances, it grows more slowly, as it
  /// does when instances are evicted and only their indexes remain.
  double usedHeap() {
    double resident = Math.min(size(), SHORT_SIZE) / SHORT_SIZE;
    double evicted = Math.max(0, size() - SHORT_SIZE) / (FULL_SIZE - SHORT_SIZE);
    return 0.2 + 0.65 * resident + 0.03 * evicted;
  }

  /// How often each element of the greedy processes has ended, and how.
  Map<String, Integer> outcome() {
    return outcome;
  }

  int modestEnded() {
    return modestEnded;
  }

  /// When the oldest running instance of the modest process began; `nowMs` if there is none.
  long modestSinceMs(long nowMs) {
    return modest.isEmpty() ? nowMs : modest.firstEntry().getValue();
  }
}
