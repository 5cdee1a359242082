package io.skep.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;

/// Says in words what the elements of an instance wait for.
final class Waits {
  private static final int MAX = 1_000;

  private final Map<String, String> byElement = new HashMap<>();

  Waits(Server server, String instance) {
    for (JsonNode job : all("jobs", server, instance)) {
      String state = Output.text(job, "state");
      if (state.equals("COMPLETED") || state.equals("CANCELED")) continue;
      String worker = Output.text(job, "worker");
      int retries = job.path("retries").asInt();
      put(
          job,
          "job %s%s"
              .formatted(
                  Output.text(job, "type"),
                  retries == 0
                      ? ", which has no retries left"
                      : worker.isEmpty()
                          ? ", which no worker has"
                          : ", which worker %s has".formatted(worker)));
    }
    for (JsonNode task : all("user-tasks", server, instance)) {
      if (!Output.text(task, "state").equals("CREATED")) continue;
      String assignee = Output.text(task, "assignee");
      put(task, assignee.isEmpty() ? "somebody to take the task" : assignee + " to do the task");
    }
    for (JsonNode one : all("message-subscriptions", server, instance)) {
      if (!Output.text(one, "messageSubscriptionState").equals("CREATED")) continue;
      put(
          one,
          "message %s with key %s"
              .formatted(Output.text(one, "messageName"), Output.text(one, "correlationKey")));
    }
  }

  /// Empty if the element is just there for others.
  String of(JsonNode element) {
    String known = byElement.get(Output.text(element, "elementInstanceKey"));
    if (known != null) return known;
    if (element.path("hasIncident").asBoolean()) return "its incident to be resolved";
    return switch (Output.text(element, "type")) {
      case "INTERMEDIATE_CATCH_EVENT", "EVENT_BASED_GATEWAY" -> "a timer, signal or condition";
      case "CALL_ACTIVITY" -> "the instance that it has called";
      default -> "";
    };
  }

  private void put(JsonNode part, String words) {
    byElement.merge(Output.text(part, "elementInstanceKey"), words, (a, b) -> a + "; " + b);
  }

  private static JsonNode all(String entity, Server server, String instance) {
    return new Search(entity)
        .where("processInstanceKey", instance)
        .limit(MAX)
        .ask(server)
        .path("items");
  }
}
