package io.skep.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Refusal;
import io.skep.domain.engine.ModelGenerator;
import io.skep.mover.skep.SkepApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/// An instance whose workers, people and senders act by a seed. Instances in the same state get the
/// same from the same seed, whatever their keys.
final class DrivenInstance {
  /// Fields that differ between an instance and its copy, but do not affect how they continue.
  private static final Set<String> INCIDENTAL =
      Set.of("id", "source", "readAt", "startedAt", "createdAt", "message", "headers");

  private static final Set<String> UNORDERED =
      Set.of("children", "timers", "messages", "signals", "tokens", "compensable");

  final String key;
  private final MovingBroker broker;

  /// `null` once it has ended.
  private ObjectNode state;

  DrivenInstance(MovingBroker broker, String key) {
    this.broker = broker;
    this.key = key;
  }

  boolean hasEnded() {
    return state == null;
  }

  /// All of its state once its due timers have fired; its last variables if it has ended.
  String look(long nowMs) {
    MovingBroker.await(
        () -> {
          state = new SkepApi(broker.api).export(key, "test");
          return state == null
              || state.findValues("dueAt").stream()
                  .allMatch(at -> Instant.parse(at.asText()).toEpochMilli() > nowMs);
        });
    if (state != null) return picture("", state);
    var variables = new TreeMap<String, String>();
    for (JsonNode each :
        broker.post("/variables/search", "{'filter':{'scopeKey':'%s'}}", key).path("items"))
      variables.put(each.path("name").asText(), each.path("value").asText());
    return broker.api.get("/process-instances/" + key).path("state").asText() + variables;
  }

  private static String picture(String name, JsonNode json) {
    if (json.isArray()) {
      var items = json.valueStream().map(item -> picture("", item));
      return (UNORDERED.contains(name) ? items.sorted() : items)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    if (!json.isObject()) return json.toString();
    var members = new TreeMap<String, String>();
    for (var each : json.properties())
      if (name.equals("variables") || name.equals("process") || !INCIDENTAL.contains(each.getKey()))
        members.put(each.getKey(), picture(each.getKey(), each.getValue()));
    // An active element keeps the place of its last start listener, and has no use for it.
    if (json.has("elementId") && !json.has("state")) members.remove("listener");
    // The mover omits the counters of a terminating loop, which starts and completes no more items.
    if (json.path("state").asText().equals("TERMINATING")) members.remove("multiInstance");
    if (name.equals("job")) members.put("headers", json.at("/headers/a").toString());
    return members.toString();
  }

  /// Does one of the things that it waited for at the last look.
  void act(long seed) {
    if (state == null) return;
    var random = new SplittableRandom(seed);
    var actions = new ArrayList<IntConsumer>();
    addActions(state, key, actions);
    if (!actions.isEmpty()) actions.get(random.nextInt(actions.size())).accept(random.nextInt(100));
  }

  private void addActions(JsonNode element, String instanceKey, List<IntConsumer> actions) {
    JsonNode job = element.path("job");
    JsonNode task = element.path("userTask");
    if (job.isObject()) actions.add(n -> work(job, n));
    else if (task.isObject() && !task.has("change")) actions.add(n -> use(task, n));
    for (JsonNode incident : element.path("incidents"))
      actions.add(
          _ -> {
            broker.send(
                "PUT",
                "/element-instances/" + instanceKey + "/variables",
                "{'variables':{'ok':true}}");
            resolve(incident);
          });
    for (JsonNode message : sorted(element.path("messages"))) actions.add(n -> send(message, n));
    for (JsonNode signal : sorted(element.path("signals"))) actions.add(n -> broadcast(signal, n));
    for (JsonNode child : sorted(element.path("children"))) addActions(child, instanceKey, actions);
    JsonNode called = element.path("called");
    if (called.isObject()) addActions(called, called.path("id").asText(), actions);
  }

  private static List<JsonNode> sorted(JsonNode list) {
    return list.valueStream().sorted(Comparator.comparing(item -> picture("", item))).toList();
  }

  private void work(JsonNode job, int n) {
    String path = "/jobs/" + job.path("id").asText();
    boolean isWork = job.path("kind").asText("BPMN_ELEMENT").equals("BPMN_ELEMENT");
    if (job.has("incident")) {
      broker.send("PATCH", path, "{'changeset':{'retries':2}}");
      resolve(job.path("incident"));
    } else if (n < 12) {
      broker.post(path + "/failure", "{'retries':%d}", n % 2);
    } else if (n < 18 && isWork) {
      broker.post(path + "/error", "{'errorCode':'%s'}", ModelGenerator.ERROR);
    } else {
      broker.post(
          path + "/completion", isWork ? "{'variables':{'last':%d,'result':%<d}}" : "{}", n);
    }
  }

  private void resolve(JsonNode incident) {
    broker.post("/incidents/" + incident.path("id").asText() + "/resolution", "{}");
  }

  private void use(JsonNode task, int n) {
    String path = "/user-tasks/" + task.path("id").asText();
    if (n < 15) broker.send("PATCH", path, "{'changeset':{'priority':%d}}", n);
    else begin(path + (n < 40 ? "/assignment" : "/completion"), n);
  }

  /// The answer waits for the task's listeners, so only the beginning of the change is awaited.
  private void begin(String path, int n) {
    String before = picture("", state);
    String body = path.endsWith("assignment") ? "{'assignee':'u%d'}" : "{'variables':{'last':%d}}";
    var call =
        Thread.startVirtualThread(
            () -> {
              try {
                broker.post(path, body, n);
              } catch (RuntimeException _) {
                // The task was canceled, or the test is over.
              }
            });
    awaitChange(before, call);
  }

  private void awaitChange(String before, Thread call) {
    MovingBroker.await(
        () -> {
          if (call != null && !call.isAlive()) return true;
          ObjectNode now = new SkepApi(broker.api).export(key, "test");
          return now == null || !picture("", now).equals(before);
        });
  }

  /// The subscription may still be on its way to the message's partition.
  private void send(JsonNode message, int n) {
    MovingBroker.await(
        () -> {
          try {
            broker.post(
                "/messages/correlation",
                "{'name':%s,'correlationKey':%s,'variables':{'last':%d}}",
                message.path("name"),
                message.path("correlationKey"),
                n);
            return true;
          } catch (Refusal e) {
            if (e.status() == 404) return false;
            throw e;
          }
        });
  }

  /// Every signal leads to another element, on whichever partition.
  private void broadcast(JsonNode signal, int n) {
    String before = picture("", state);
    broker.post(
        "/signals/broadcast", "{'signalName':%s,'variables':{'last':%d}}", signal.path("name"), n);
    awaitChange(before, null);
  }
}
