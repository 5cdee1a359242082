package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.skep.api.ClientException;
import io.skep.mover.model.Tag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Assigns each variable to its scope, and gives each multi-instance the state that the engine
/// keeps in variables.
///
/// The engine stores variables in executions. The scope that it reports for them is wrong for the
/// items of a multi-instance, and missing for a token between two activities.
final class Scopes {
  private static final String COUNTER = "loopCounter";
  private static final String SIZE = "nrOfInstances";
  private static final List<String> COUNTS =
      List.of(SIZE, "nrOfActiveInstances", "nrOfCompletedInstances");

  private final Member member;
  private final Values values;

  /// The variables that have no scope yet, by execution and name.
  private final Map<String, Map<String, JsonNode>> left = new TreeMap<>();

  private Scopes(Member member, Values values) {
    this.member = member;
    this.values = values;
  }

  static void fill(Member member, Values values) {
    new Scopes(member, values).fill();
  }

  private void fill() {
    List<JsonNode> all =
        member
            .api()
            .list("/variable-instance?deserializeValues=false&processInstanceIdIn=%s", member.id());
    for (JsonNode variable : all)
      if (!variable.hasNonNull("taskId"))
        left.computeIfAbsent(text(variable, "executionId"), _ -> new TreeMap<>())
            .put(text(variable, "name"), variable);
    for (Activity activity : member.activities())
      if (activity.isBody && activity.state == Activity.State.ACTIVE) fillLoop(activity);
    left.forEach(this::giveToOutermost);
    // A task's own hide those of its execution.
    for (JsonNode variable : all)
      if (variable.hasNonNull("taskId"))
        give(variable, member.tree().innermost(text(variable, "executionId"), "a task"));
  }

  private void giveToOutermost(String executionId, Map<String, JsonNode> variables) {
    if (member.tree().hasEnded(executionId)) return;
    List<Activity> served = member.tree().servedBy(executionId);
    variables.forEach(
        (name, variable) -> {
          Activity scope = served.isEmpty() ? null : served.getFirst();
          if (scope == null) {
            if (!name.equals(COUNTER) && !COUNTS.contains(name))
              lose("", "Variable '%s' of an ended scope, which its compensation would see", name);
          } else if (scope.isToken() || scope.state != Activity.State.ACTIVE)
            lose(scope.node.id(), "Variable '%s', which is local to a parallel branch", name);
          else if (scope.variables.containsKey(name))
            lose(
                scope.node.id(),
                "One value of '%s', which differs between parallel branches",
                name);
          else give(variable, scope);
        });
  }

  private void fillLoop(Activity body) {
    Map<String, JsonNode> own = null;
    var items = new HashMap<Integer, Map<String, JsonNode>>();
    for (String executionId : body.executionIds) {
      Map<String, JsonNode> variables = left.getOrDefault(executionId, Map.of());
      JsonNode counter = variables.get(COUNTER);
      if (variables.containsKey(SIZE)) own = variables;
      else if (counter != null) {
        items.put(counter.path("value").asInt(), variables);
        left.remove(executionId);
      }
    }
    JsonNode size = own == null ? null : own.get(SIZE);
    if (own == null || size == null)
      throw new Changed("the multi-instance '%s' has no %s".formatted(body.node.id(), SIZE));
    body.members.putObject("multiInstance").put("size", size.path("value").asInt());
    own.keySet().removeAll(COUNTS);
    for (Activity child : body.children) {
      Map<String, JsonNode> item = itemOf(child, body, own, items);
      JsonNode counter = item == null ? null : item.remove(COUNTER);
      if (item == null || counter == null)
        throw new Changed("an item of '%s' has no %s".formatted(body.node.id(), COUNTER));
      item.values().forEach(variable -> give(variable, child));
      // The engine counts from 0.
      child.variables.put(COUNTER, IntNode.valueOf(counter.path("value").asInt() + 1));
    }
  }

  /// Takes the variables of one item from where the engine has them.
  ///
  /// @param own those of the body's execution, which has the item of a sequence
  /// @param items those of executions between the body and children that are scopes, by counter
  private @Nullable Map<String, JsonNode> itemOf(
      Activity child,
      Activity body,
      Map<String, JsonNode> own,
      Map<Integer, Map<String, JsonNode>> items) {
    if (own.containsKey(COUNTER) && body.children.size() == 1) {
      var item = new TreeMap<String, JsonNode>();
      for (String name : List.of(COUNTER, inputElement(body))) {
        JsonNode variable = own.remove(name);
        if (variable != null) item.put(name, variable);
      }
      return item;
    }
    for (String executionId : child.executionIds)
      if (left.getOrDefault(executionId, Map.of()).containsKey(COUNTER))
        return left.remove(executionId);
    if (child.executionIds.isEmpty())
      throw new ClientException(
          "Expected an execution of '%s', but it has none".formatted(child.id));
    // No answer names the parent of an execution. This route takes any execution, and gives what
    // that can see.
    JsonNode seen =
        member
            .api()
            .find("/process-instance/%s/variables/" + COUNTER, child.executionIds.getFirst());
    return seen == null ? null : items.remove(seen.path("value").asInt());
  }

  private static String inputElement(Activity body) {
    Tag loop =
        body.node
            .tag()
            .child("multiInstanceLoopCharacteristics", "extensionElements", "loopCharacteristics");
    return loop == null ? "" : loop.attribute("inputElement");
  }

  private void give(JsonNode variable, Activity scope) {
    String elementId = scope.parent == null ? "" : scope.node.id();
    scope.variables.putAll(values.of(variable, elementId, member.notes()));
  }

  private void lose(String elementId, String text, String name) {
    member.notes().lost(elementId, text.replace("%s", name));
  }
}
