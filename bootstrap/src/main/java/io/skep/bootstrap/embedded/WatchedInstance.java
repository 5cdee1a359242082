package io.skep.bootstrap.embedded;

import io.skep.domain.engine.process.element.Place;
import io.skep.domain.view.WaitReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A process instance as a test sees it.
final class WatchedInstance {
  private final List<String> passed = new ArrayList<>();
  private final List<String> terminated = new ArrayList<>();

  /// Ids of elements by the keys of their instances.
  private final Map<Long, String> active = new LinkedHashMap<>();

  /// What is waited for, by the key of the job, timer, subscription or incident.
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  private final Map<String, String> variables = new LinkedHashMap<>();
  private final Map<String, String> localVariables = new LinkedHashMap<>();
  private String process = "";
  private String state = "ACTIVE";
  private long key;

  /// `jobKey` is the job of an incident, which no worker can activate; otherwise 0.
  private record Waiting(long elementInstanceKey, String elementId, WaitReason what, long jobKey) {}

  void activating(Place place) {
    if (isRoot(place)) {
      key = place.key();
      process = place.definition().bpmnProcessId();
    } else {
      active.put(place.key(), place.element().id());
    }
  }

  void activated(Place place) {
    // Its place may have changed by a migration.
    if (!isRoot(place)) active.put(place.key(), place.element().id());
  }

  void ended(Place place, boolean isCompleted) {
    waiting.values().removeIf(each -> each.elementInstanceKey == place.key());
    if (isRoot(place)) {
      state = isCompleted ? "COMPLETED" : "TERMINATED";
      return;
    }
    active.remove(place.key());
    (isCompleted ? passed : terminated).add(place.element().id());
  }

  private static boolean isRoot(Place place) {
    return place.key() == place.processInstanceKey();
  }

  /// @param scopeKey of the element instance that has it
  void assign(long scopeKey, String name, String json) {
    if (key == 0 || scopeKey == key) variables.put(name, json);
    else localVariables.put(name, json);
  }

  void waits(Place place, long key, WaitReason what) {
    waiting.put(key, new Waiting(place.key(), place.element().id(), what, 0));
  }

  void waitsForIncident(Place place, long key, long jobKey, WaitReason what) {
    waiting.put(key, new Waiting(place.key(), place.element().id(), what, jobKey));
  }

  void waitsNoMore(long key) {
    waiting.remove(key);
  }

  Map<String, Object> describe() {
    var what = new LinkedHashMap<String, List<String>>();
    var keys = new LinkedHashMap<String, List<Long>>();
    var shown = new LinkedHashMap<>(waiting);
    waiting.values().forEach(each -> shown.remove(each.jobKey));
    shown.forEach(
        (key, each) -> {
          what.computeIfAbsent(each.elementId, _ -> new ArrayList<>()).add(each.what.fullText());
          keys.computeIfAbsent(each.elementId, _ -> new ArrayList<>()).add(key);
        });
    for (String id : active.values())
      what.putIfAbsent(id, List.of(WaitReason.CHILD_ELEMENTS.text()));
    List<String> incidents =
        waiting.values().stream()
            .map(Waiting::what)
            .filter(reason -> reason.code() == WaitReason.Code.INCIDENT)
            .map(WaitReason::fullText)
            .toList();
    var description = new LinkedHashMap<String, Object>();
    description.put("process", process);
    description.put("state", state);
    description.put("passed", List.copyOf(passed));
    description.put("terminated", List.copyOf(terminated));
    description.put("active", List.copyOf(active.values()));
    description.put("waiting", what);
    description.put("waitingKeys", keys);
    description.put("incidents", incidents);
    description.put("variables", new LinkedHashMap<>(variables));
    description.put("localVariables", new LinkedHashMap<>(localVariables));
    return description;
  }
}
