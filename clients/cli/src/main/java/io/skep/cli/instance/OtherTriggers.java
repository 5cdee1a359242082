package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// What can move an instance beside what its elements wait for: the messages, timers, signals and
/// conditions of boundary events and event sub-processes.
final class OtherTriggers {
  private static final Set<String> OWN_WAITS =
      Set.of("INTERMEDIATE_CATCH_EVENT", "EVENT_BASED_GATEWAY");

  private OtherTriggers() {}

  /// Each has `elementId` of its event, `attachedTo` and `description`; a message or a timer has
  /// the fields of its search as well.
  ///
  /// @param active the active element instances
  static ArrayNode of(String key, JsonNode instance, JsonNode active, Server server) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    if (instance.hasNonNull("endDate")) return all;
    String processId = Output.text(instance, "processDefinitionId");
    var holders = new HashMap<>(Map.of(key, processId));
    for (JsonNode element : active)
      if (!OWN_WAITS.contains(Output.text(element, "type")))
        holders.put(Output.text(element, "elementInstanceKey"), Output.text(element, "elementId"));
    for (JsonNode timer : timers(key, server))
      add(all, timer, holders, "the time " + Output.text(timer, "dueDate") + repeats(timer));
    for (JsonNode message : messages(key, server))
      add(all, message, holders, WaitDescriptions.message(message));
    String definition = Output.text(instance, "processDefinitionKey");
    if (definition.isEmpty()) return all;
    var model =
        new ModelTriggers(server.file("/process-definitions/" + definition + "/xml"), processId);
    for (ModelTriggers.Trigger trigger : model.of(new HashSet<>(holders.values())))
      all.addObject()
          .put("elementId", trigger.event())
          .put("attachedTo", trigger.holder())
          .put("description", trigger.words());
    return all;
  }

  private static void add(ArrayNode all, JsonNode item, Map<String, String> holders, String words) {
    String holder = holders.get(Output.text(item, "elementInstanceKey"));
    // A receive task holds its own message.
    if (holder == null || holder.equals(Output.text(item, "elementId"))) return;
    all.addObject().put("attachedTo", holder).put("description", words).setAll((ObjectNode) item);
  }

  private static String repeats(JsonNode timer) {
    long left = timer.path("repetitions").asLong(1);
    if (left < 0) return ", again and again";
    return left > 1 ? ", and %s more".formatted(Operation.counted(left - 1, "time")) : "";
  }

  private static JsonNode messages(String key, Server server) {
    ObjectNode open = JsonNodeFactory.instance.objectNode();
    open.putObject("messageSubscriptionState").put("$neq", "DELETED");
    return new Search("message-subscriptions")
        .matching(open)
        .where("processInstanceKey", key)
        .all(server);
  }

  private static JsonNode timers(String key, Server server) {
    try {
      return new Search("timers")
          .where("processInstanceKey", key)
          .sorted("dueDate", "ASC")
          .all(server);
    } catch (Problem.Refusal e) {
      // A gateway of an earlier version has no such search.
      if (!e.isNotFound()) throw e;
      return MissingNode.getInstance();
    }
  }
}
