package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.mover.model.Tag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Finds the instance that each call activity waits for. Only the history has that information.
final class Calls {
  private Calls() {}

  /// The called instance of each call activity that is active.
  ///
  /// @param history the running activities that the history has, by their ids
  /// @param processIdOf the process of an item of `/process-instance`
  /// @return items of `/process-instance`
  static Map<Activity, JsonNode> of(
      Member member, Map<String, JsonNode> history, Function<JsonNode, String> processIdOf) {
    var calls = new ArrayList<Activity>();
    for (Activity activity : member.activities())
      if (activity.node.kind().equals("callActivity")
          && activity.state == Activity.State.ACTIVE
          && !activity.isBody) calls.add(activity);
    var found = new LinkedHashMap<Activity, JsonNode>();
    if (calls.isEmpty()) return found;
    var called = new LinkedHashMap<String, JsonNode>();
    for (JsonNode each :
        member.api().list("/process-instance?superProcessInstance=%s", member.id()))
      called.put(text(each, "id"), each);
    if (called.size() < calls.size()
        && !member.api().list("/case-instance?superProcessInstance=%s", member.id()).isEmpty())
      throw new ClientException(
          "Expected call activities that call processes, but one waits for a CMMN case. Let that end at the source, and import again");
    if (called.size() != calls.size())
      throw new Changed(
          "it has %d call activities and %d called instances"
              .formatted(calls.size(), called.size()));
    for (Activity call : calls) {
      JsonNode told = history.get(call.id);
      JsonNode instance =
          told == null ? null : called.remove(text(told, "calledProcessInstanceId"));
      if (instance != null) found.put(call, instance);
    }
    calls.removeAll(found.keySet());
    for (Activity call : List.copyOf(calls)) {
      List<JsonNode> fitting =
          called.values().stream().filter(each -> fits(call, processIdOf.apply(each))).toList();
      if (fitting.size() != 1) continue;
      String processId = processIdOf.apply(fitting.getFirst());
      if (calls.stream().filter(other -> fits(other, processId)).count() != 1) continue;
      found.put(call, fitting.getFirst());
      called.remove(text(fitting.getFirst(), "id"));
      calls.remove(call);
    }
    pairByIds(calls, new ArrayList<>(called.values()), processIdOf, found);
    for (Activity call : calls)
      member.notes().workedOut(call.node.id(), "Its child instance, from the order of the IDs");
    return found;
  }

  /// The engine makes the id of a called instance right after that of its call activity. So the ids
  /// take turns, unless they are of an unknown kind or several servers have made them.
  private static void pairByIds(
      List<Activity> calls,
      List<JsonNode> called,
      Function<JsonNode, String> processIdOf,
      Map<Activity, JsonNode> found) {
    calls.sort(Comparator.comparing(call -> call.id, ActivityTree.BY_AGE));
    called.sort(Comparator.comparing(each -> text(each, "id"), ActivityTree.BY_AGE));
    long before = Long.MIN_VALUE;
    for (int i = 0; i < calls.size(); i++) {
      long call = Times.orderOfId(calls.get(i).id).orElse(Long.MIN_VALUE);
      long instance = Times.orderOfId(text(called.get(i), "id")).orElse(Long.MIN_VALUE);
      if (call <= before
          || instance <= call
          || !fits(calls.get(i), processIdOf.apply(called.get(i))))
        throw new ClientException(
            "Expected to determine which of %d instances '%s' has called, but neither the history nor the IDs identify it. Import again when fewer of them are running"
                .formatted(called.size(), calls.get(i).node.id()));
      found.put(calls.get(i), called.get(i));
      before = instance;
    }
  }

  private static boolean fits(Activity call, String processId) {
    Tag element = call.node.tag().child("extensionElements", "calledElement");
    String named = element == null ? "=" : element.attribute("processId");
    return named.startsWith("=") || named.equals(processId);
  }
}
