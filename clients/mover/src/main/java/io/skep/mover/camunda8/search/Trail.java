package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Visit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The element instances of one process instance, those that have ended too, each in its scope.
final class Trail {
  private static final String ENTITY = "element-instances";
  private static final Set<String> CONTAINERS =
      Set.of(
          "SUB_PROCESS",
          "EVENT_SUB_PROCESS",
          "AD_HOC_SUB_PROCESS",
          Visit.AD_HOC_ACTIVATION,
          Visit.BODY);

  /// @param endMs 0 while it is active
  record Step(long key, String elementId, String type, String state, long startMs, long endMs) {
    boolean isActive() {
      return state.equals("ACTIVE");
    }

    boolean isCompleted() {
      return state.equals("COMPLETED");
    }
  }

  private final TreeMap<Long, Step> steps = new TreeMap<>();
  private final Map<Long, Long> scopes = new HashMap<>();
  private final Map<Long, List<Step>> contents = new HashMap<>();

  Trail(Searches searches, long instanceKey, Model model) {
    for (JsonNode item : searches.all(ENTITY, Searches.where("processInstanceKey", instanceKey))) {
      Step step = stepOf(item);
      if (!step.type.equals(Visit.PROCESS)) steps.put(step.key, step);
    }
    // Items do not name their scopes. What has ended with its scope matters for compensation only.
    boolean areAllAsked = true;
    for (Step step : steps.values()) {
      if (!CONTAINERS.contains(step.type) && !model.throwsCompensation(step.elementId)) continue;
      if (step.isActive() || model.hasCompensation()) ask(searches, instanceKey, step.key);
      else areAllAsked = false;
    }
    if (areAllAsked) steps.keySet().forEach(key -> scopes.putIfAbsent(key, instanceKey));
    else ask(searches, instanceKey, instanceKey);
    for (Step step : steps.values())
      if (scopes.containsKey(step.key))
        contents.computeIfAbsent(scopes.get(step.key), _ -> new ArrayList<>()).add(step);
  }

  private void ask(Searches searches, long instanceKey, long scopeKey) {
    var filter = Searches.where("elementInstanceScopeKey", scopeKey);
    filter.put("processInstanceKey", Long.toString(instanceKey));
    for (JsonNode item : searches.all(ENTITY, filter))
      scopes.put(item.path("elementInstanceKey").asLong(), scopeKey);
  }

  private static Step stepOf(JsonNode item) {
    return new Step(
        item.path("elementInstanceKey").asLong(),
        item.path("elementId").asText(),
        item.path("type").asText(),
        item.path("state").asText(),
        Searches.timeOf(item, "startDate"),
        Searches.timeOf(item, "endDate"));
  }

  /// What was entered right in an active scope, in that order.
  List<Step> in(Visit scope) {
    return contents.getOrDefault(scope.key, List.of());
  }

  /// Replays the starts and ends of the elements into a draft.
  void replay(Draft draft) {
    var lastWithin = new HashMap<Long, Long>();
    for (Step step : steps.reversed().values()) {
      long last = lastWithin.computeIfAbsent(step.key, key -> key);
      lastWithin.merge(scopes.getOrDefault(step.key, 0L), last, Math::max);
    }
    // Children before their scopes, also within one millisecond.
    Comparator<Step> byEnd =
        Comparator.comparingLong(Step::endMs)
            .thenComparingLong(step -> lastWithin.getOrDefault(step.key, step.key))
            .thenComparingLong(step -> -step.key);
    var ended = new TreeMap<Step, Visit>(byEnd);
    for (Step step : steps.values()) {
      // A handler undoes what has ended by then.
      if (draft.model.isHandler(step.elementId))
        ended
            .entrySet()
            .removeIf(
                each -> {
                  Step other = each.getKey();
                  boolean isOver =
                      other.endMs <= step.startMs
                          && lastWithin.getOrDefault(other.key, other.key) < step.key
                          && !draft.model.throwsCompensation(other.elementId);
                  if (isOver) draft.end(each.getValue(), other.isCompleted());
                  return isOver;
                });
      Visit scope = draft.find(scopes.getOrDefault(step.key, 0L));
      if (scope == null) continue;
      Visit visit = draft.begin(step.key, step.elementId, step.type, step.startMs, scope);
      if (!step.isActive()) ended.put(step, visit);
    }
    ended.forEach((step, visit) -> draft.end(visit, step.isCompleted()));
    for (Step step : steps.values())
      if (step.isActive() && draft.find(step.key) == null)
        throw Draft.unsettled(step.elementId, "is active in a scope that is not");
  }
}
