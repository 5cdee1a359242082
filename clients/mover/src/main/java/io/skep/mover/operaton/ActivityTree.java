package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.mover.operaton.Activity.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The activities of one process instance, as `/activity-instances` returns them.
final class ActivityTree {
  /// The engine lists children in no particular order, but their IDs show the order of creation.
  static final Comparator<String> BY_AGE =
      Comparator.<String>comparingLong(id -> Times.orderOfId(id).orElse(0))
          .thenComparing(Comparator.naturalOrder());

  private static final String ACTIVITIES = "childActivityInstances";
  private static final String TRANSITIONS = "childTransitionInstances";

  private final Definition definition;
  private final Map<String, State> continuations;
  private final Map<String, Activity> byId = new HashMap<>();
  private final Map<String, List<Activity>> byExecution = new HashMap<>();
  private final Set<String> endedExecutions = new TreeSet<>();
  private final Activity root;

  /// @param continuations where the executions stand that wait for an asynchronous job, by their
  ///   ids
  ActivityTree(JsonNode told, Definition definition, Map<String, State> continuations) {
    this.definition = definition;
    this.continuations = continuations;
    root = activity(told, definition.processId());
  }

  /// The ids of all in an answer: the same for two answers if nothing has begun or ended between.
  static Set<String> shapeOf(JsonNode told) {
    var shape = new TreeSet<String>(Set.of(text(told, "id") + " " + text(told, "activityId")));
    for (String kind : List.of(ACTIVITIES, TRANSITIONS))
      for (JsonNode child : told.path(kind)) shape.addAll(shapeOf(child));
    return shape;
  }

  Activity root() {
    return root;
  }

  @Nullable Activity find(String activityInstanceId) {
    return byId.get(activityInstanceId);
  }

  /// The activities that an execution serves, the outermost first.
  List<Activity> servedBy(String executionId) {
    return byExecution.getOrDefault(executionId, List.of());
  }

  /// @param what belongs to the execution, for a message: "a job"
  Activity innermost(String executionId, String what) {
    List<Activity> served = servedBy(executionId);
    if (served.isEmpty()) throw new Changed("it has %s outside its activities".formatted(what));
    return served.getLast();
  }

  /// Whether it is what remains of a completed item of a parallel multi-instance.
  boolean hasEnded(String executionId) {
    return endedExecutions.contains(executionId);
  }

  private Activity activity(JsonNode told, String activityId) {
    var executionIds = new ArrayList<String>();
    told.path("executionIds").forEach(id -> executionIds.add(id.asText()));
    executionIds.sort(BY_AGE);
    Activity activity = add(text(told, "id"), activityId, State.ACTIVE, executionIds);
    for (JsonNode child : told.path(ACTIVITIES))
      activity.adopt(activity(child, text(child, "activityId")));
    for (JsonNode child : told.path(TRANSITIONS)) {
      String executionId = text(child, "executionId");
      State state = continuations.get(executionId);
      if (state != null) {
        // Its own id is that of its execution, which may be the process instance's.
        String id = text(child, "activityId") + ":" + executionId;
        activity.adopt(add(id, text(child, "activityId"), state, List.of(executionId)));
      } else if (activity.isBody) endedExecutions.add(executionId);
      else throw new Changed("a token at '%s' has no job".formatted(text(child, "activityId")));
    }
    activity.children.sort(Comparator.comparing(child -> child.id, BY_AGE));
    return activity;
  }

  private Activity add(String id, String activityId, State state, List<String> executionIds) {
    var activity =
        new Activity(
            id,
            definition.node(activityId),
            activityId.endsWith(Definition.BODY),
            state,
            executionIds);
    byId.put(id, activity);
    for (String executionId : executionIds)
      byExecution.computeIfAbsent(executionId, _ -> new ArrayList<>()).add(activity);
    return activity;
  }
}
