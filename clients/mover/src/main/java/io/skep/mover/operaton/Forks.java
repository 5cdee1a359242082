package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.skep.api.ClientException;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/// Tokens that wait behind an element with several outgoing flows.
///
/// With `asyncAfter` the engine has chosen the flows, and has a job for each. It does not tell
/// which job is for which flow, and some of them may have run.
final class Forks {
  private Forks() {}

  /// Needs the variables and the incidents of the activities.
  static void read(Member member) {
    for (Activity scope : member.activities()) {
      if (scope.isBody) continue;
      scope.children.stream()
          .filter(child -> child.state == Activity.State.AFTER)
          .collect(groupingBy(child -> child.node, LinkedHashMap::new, toList()))
          .forEach((node, tokens) -> place(node, tokens, scope, member));
    }
  }

  private static void place(Node left, List<Activity> tokens, Activity scope, Member member) {
    // The converter moves the conditional flows of an activity to a gateway behind it.
    Node split = member.definition().find(left.id() + "_split");
    Node fork = split == null ? left : split;
    if (fork.outgoing().size() < 2) return;
    if (fork.kind().equals("exclusiveGateway")) {
      member.notes().workedOut(fork.id(), "The flow that it has chosen: it decides again here");
      return;
    }
    List<Node> taken = taken(fork, scope, member);
    List<Node> open = taken;
    if (tokens.size() < taken.size()) {
      Set<String> begun = begun(left, scope, member);
      open = taken.stream().filter(flow -> !hasBegun(flow, taken, begun, member)).toList();
    }
    if (open.isEmpty() || tokens.size() % open.size() != 0)
      throw new ClientException(
          "Expected to find out which flows the %d jobs behind '%s' are for, but %d of them fit. Let these jobs run at the source, and import again"
              .formatted(tokens.size(), left.id(), open.size()));
    member
        .notes()
        .workedOut(
            left.id(), "The flows still to be taken: " + open.stream().map(Node::id).toList());
    // One token takes all flows. It waits for all incidents, because their flows are unknown.
    for (int first = 0; first < tokens.size(); first += open.size()) {
      var merged = new Activity(tokens.get(first).id, fork, false, Activity.State.AFTER, List.of());
      ArrayNode flowIds = merged.members.putArray("flowIds");
      open.forEach(flow -> flowIds.add(flow.id()));
      for (Activity token : tokens.subList(first, first + open.size())) {
        for (JsonNode incident : token.members.path("incidents"))
          if (!merged.members.has("incidents")) merged.members.putArray("incidents").add(incident);
          else member.notes().lost(left.id(), "One more incident: " + text(incident, "message"));
        token.remove();
      }
      scope.adopt(merged);
    }
  }

  private static List<Node> taken(Node fork, Activity scope, Member member) {
    if (!fork.kind().equals("inclusiveGateway")) return fork.outgoing();
    String otherwise = fork.tag().attribute("default");
    var taken = new ArrayList<Node>();
    for (Node flow : fork.outgoing()) {
      Tag condition = flow.tag().child("conditionExpression");
      if (!flow.id().equals(otherwise)
          && (condition == null || member.evaluate(condition.text(), scope).asBoolean()))
        taken.add(flow);
    }
    return taken.isEmpty()
        ? fork.outgoing().stream().filter(flow -> flow.id().equals(otherwise)).toList()
        : taken;
  }

  /// The elements of the scope that have a token, or were entered since the fork was last left.
  private static Set<String> begun(Node left, Activity scope, Member member) {
    var begun = new HashSet<String>();
    for (Activity child : scope.children) if (!child.node.equals(left)) begun.add(child.node.id());
    List<JsonNode> history =
        member.list("/history/activity-instance").stream()
            .filter(told -> text(told, "parentActivityInstanceId").equals(scope.id))
            .toList();
    Instant since = Instant.MIN;
    for (JsonNode told : history) {
      Instant end = Times.of(told, "endTime");
      if (idOf(told).equals(left.id()) && end != null && end.isAfter(since)) since = end;
    }
    for (JsonNode told : history) {
      Instant start = Times.of(told, "startTime");
      if (start != null && !start.isBefore(since) && !idOf(told).equals(left.id()))
        begun.add(idOf(told));
    }
    return begun;
  }

  private static String idOf(JsonNode told) {
    return text(told, "activityId").replace(Definition.BODY, "");
  }

  /// Whether something has begun that only this one of the flows leads to.
  private static boolean hasBegun(Node flow, List<Node> taken, Set<String> begun, Member member) {
    Set<String> own = behind(flow, member);
    for (Node other : taken) if (!other.equals(flow)) own.removeAll(behind(other, member));
    return own.stream().anyMatch(begun::contains);
  }

  private static Set<String> behind(Node flow, Member member) {
    String fork = flow.tag().attribute("sourceRef");
    var found = new HashSet<String>();
    var next = new ArrayList<>(List.of(flow));
    while (!next.isEmpty()) {
      Node at = next.removeLast();
      if (at.id().equals(fork) || !found.add(at.id())) continue;
      if (at.kind().equals("sequenceFlow"))
        next.add(member.definition().node(at.tag().attribute("targetRef")));
      next.addAll(at.outgoing());
      next.addAll(at.boundaryEvents());
    }
    return found;
  }
}
