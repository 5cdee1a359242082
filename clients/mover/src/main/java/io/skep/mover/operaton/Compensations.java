package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What can be undone, and what is being undone.
///
/// The engine has a subscription for each handler that may run. For those in a completed
/// sub-process it has one more, in the scope around that. Here all stand in the nearest scope that
/// still runs.
final class Compensations {
  private Compensations() {}

  /// @param subscriptions of the type `compensate`, the oldest first
  static void read(Member member, List<JsonNode> subscriptions) {
    var given = new HashMap<String, Integer>();
    for (JsonNode subscription : subscriptions) {
      Node handler = member.definition().find(text(subscription, "activityId"));
      Node event = handler == null ? null : member.definition().eventOfHandler(handler);
      if (event == null || addToRunningLoop(subscription, event, member)) continue;
      Activity scope = scopeOf(subscription, member);
      if (scope == null) {
        List<Activity> around = scopesAround(event, subscriptions, member);
        // Without any, the sub-process has a handler of its own, which runs instead.
        if (around.isEmpty()) continue;
        scope = around.get((given.merge(event.id(), 1, Integer::sum) - 1) % around.size());
        if (around.stream().distinct().count() > 1)
          member
              .notes()
              .workedOut(
                  event.id(), "What can be compensated is divided evenly among the active scopes");
      }
      scope.members.withArray("compensable").addObject().put("eventId", event.id());
    }
    for (Activity activity : member.activities()) {
      Node event = activity.isInBody() ? null : member.definition().eventOfHandler(activity.node);
      if (event != null) moveIntoThrower(activity, event);
    }
  }

  /// A converted loop collects its completed items, over which its handler then loops. So an item
  /// that has completed in a running loop is an entry of that list, and no compensation of its own.
  ///
  /// @return whether the subscription belongs to such a loop
  private static boolean addToRunningLoop(JsonNode subscription, Node event, Member member) {
    List<Activity> served = member.tree().servedBy(text(subscription, "executionId"));
    Activity body = served.isEmpty() ? null : served.getFirst();
    if (body == null || !body.isBody || !body.node.boundaryEvents().contains(event)) return false;
    Tag loop =
        body.node
            .tag()
            .child("multiInstanceLoopCharacteristics", "extensionElements", "loopCharacteristics");
    String name = loop == null ? "" : loop.attribute("outputCollection");
    if (!name.startsWith("_completed_")) return false;
    var entries =
        (ArrayNode) body.variables.computeIfAbsent(name, _ -> Json.MAPPER.createArrayNode());
    while (entries.size() < body.members.at("/multiInstance/size").asInt()) entries.addNull();
    var running = new HashSet<JsonNode>();
    for (Activity item : body.children) running.add(item.variables.get("loopCounter"));
    for (int i = 0; i < entries.size(); i++) {
      if (!entries.get(i).isNull() || running.contains(IntNode.valueOf(i + 1))) continue;
      // The engine has not kept the item.
      entries.set(i, entries.arrayNode().addNull());
      break;
    }
    return true;
  }

  /// `null` if the subscription is one of a scope that has ended.
  private static @Nullable Activity scopeOf(JsonNode subscription, Member member) {
    List<Activity> served = member.tree().servedBy(text(subscription, "executionId"));
    Activity scope = served.isEmpty() ? null : served.getFirst();
    while (scope != null && scope.isBody) scope = scope.parent;
    return scope;
  }

  /// A running scope for each completed sub-process or multi-instance that has the event.
  private static List<Activity> scopesAround(
      Node event, List<JsonNode> subscriptions, Member member) {
    return subscriptions.stream()
        .<Activity>mapMulti(
            (subscription, found) -> {
              Node completed = member.definition().find(text(subscription, "activityId"));
              Activity scope = scopeOf(subscription, member);
              if (completed != null && scope != null && has(completed, event)) found.accept(scope);
            })
        .toList();
  }

  private static boolean has(Node completed, Node event) {
    if (completed.boundaryEvents().contains(event)) return true;
    for (Node at = event.parent(); at != null; at = at.parent())
      if (at.equals(completed)) return true;
    return false;
  }

  /// The engine runs a handler beside the throw event, and revives the ended scopes around it.
  private static void moveIntoThrower(Activity handler, Node event) {
    Activity revived = handler.parent;
    Activity thrower = null;
    for (Activity scope = revived; scope != null; scope = scope.parent) {
      thrower = throwerIn(scope);
      if (thrower != null) break;
      if (handler.state == Activity.State.ACTIVE)
        scope.variables.forEach(handler.variables::putIfAbsent);
    }
    if (thrower == null)
      throw new ClientException(
          "Expected the event that triggered '%s', but none is active. Let the compensation end at the source, and import again"
              .formatted(handler.node.id()));
    thrower.adopt(handler);
    thrower.members.withArray("compensable").addObject().put("eventId", event.id());
    while (revived != null && revived.children.isEmpty()) {
      Activity outer = revived.parent;
      revived.remove();
      revived = outer;
    }
  }

  private static @Nullable Activity throwerIn(Activity scope) {
    for (Activity child : scope.children) {
      if (child.state != Activity.State.ACTIVE) continue;
      if (child.node.eventKind().equals("compensate")) return child;
      Activity inner = child.node.isEventSubProcess() ? throwerIn(child) : null;
      if (inner != null) return inner;
    }
    return null;
  }
}
