package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.View;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.MessageSubscription;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Timer;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.ModelDescriptions;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What can move an instance beside what its elements wait for: the messages, timers, signals and
/// conditions of boundary events and event sub-processes.
final class OtherTriggers {
  private static final Set<String> OWN_WAITS =
      Set.of("INTERMEDIATE_CATCH_EVENT", "EVENT_BASED_GATEWAY");

  private OtherTriggers() {}

  /// An event that can move the instance.
  ///
  /// @param json for `--json`; that of a message or a timer also has the fields of its search
  record Trigger(String elementId, String attachedTo, String description, JsonNode json)
      implements View {}

  /// Lists the triggers of an instance.
  ///
  /// @param active the active element instances
  static List<Trigger> of(
      String key,
      ProcessInstance instance,
      List<ElementInstance> active,
      Server server,
      Output output) {
    var all = new ArrayList<Trigger>();
    if (instance.hasEndDate()) return all;
    String processId = instance.processDefinitionId();
    var holders = new HashMap<>(Map.of(key, processId));
    for (var element : active)
      if (!OWN_WAITS.contains(element.type()))
        holders.put(element.elementInstanceKey(), element.elementId());
    for (var timer : timers(key, server))
      add(all, timer, timer.elementId(), holders.get(timer.elementInstanceKey()), words(timer));
    for (var each : messages(key, server)) {
      String words = WaitDescriptions.message(each.messageName(), each.correlationKey());
      add(all, each, each.elementId(), holders.get(each.elementInstanceKey()), words);
    }
    String definition = instance.processDefinitionKey();
    if (definition.isEmpty()) return all;
    var model = ModelDescriptions.find(server, definition);
    if (model.isEmpty()) {
      output.warn(
          "Warning: signal and conditional events are not listed. Upgrade the server to 0.5 to see them.");
      return all;
    }
    for (var each : ListeningEvents.of(model.get(), processId, new HashSet<>(holders.values()))) {
      ObjectNode json = Json.object().put("elementId", each.event());
      json.put("attachedTo", each.holder()).put("description", each.words());
      all.add(new Trigger(each.event(), each.holder(), each.words(), json));
    }
    return all;
  }

  private static void add(
      List<Trigger> all, View item, String event, @Nullable String holder, String words) {
    // A receive task holds its own message.
    if (holder == null || holder.equals(event)) return;
    ObjectNode json = Json.object().put("attachedTo", holder).put("description", words);
    all.add(new Trigger(event, holder, words, json.setAll((ObjectNode) item.json())));
  }

  private static String words(Timer timer) {
    String time = "timer, due " + Output.time(timer.dueDate());
    long left = timer.repetitions();
    if (left < 0) return time + ", repeating indefinitely";
    return left > 1 ? time + ", then " + Operation.counted(left - 1, "more time") : time;
  }

  private static List<MessageSubscription> messages(String key, Server server) {
    return new Search("message-subscriptions")
        .matching("messageSubscriptionState", Json.object().put("$neq", "DELETED"))
        .where("processInstanceKey", key)
        .all(server, MessageSubscription::new);
  }

  private static List<Timer> timers(String key, Server server) {
    try {
      return new Search("timers")
          .where("processInstanceKey", key)
          .sorted("dueDate", "ASC")
          .all(server, Timer::new);
    } catch (Problem.Refusal e) {
      // A gateway of an earlier version has no such search.
      if (!e.isNotFound()) throw e;
      return List.of();
    }
  }
}
