package io.skep.e2e;

import static io.skep.e2e.EndedInstances.search;
import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Instances that wait throughout an upgrade, one on each partition of a [ProxiedCluster]. Each
/// waits for a message, a timer, two user tasks, a partly completed multi-instance task and a
/// called process. The cluster needs `zeebe.clock.controlled`.
final class LastingInstances {
  private static final String PROCESS = "lasting";
  private static final String CALLED = "lasting-called";
  private static final int ITEMS = 3;
  private static final Duration DELAY = Duration.ofDays(1);

  /// Their correlation keys, which are also the types of their jobs, by instance key.
  private final Map<Long, String> names = new LinkedHashMap<>();

  private final Map<Long, String> waiting = new LinkedHashMap<>();

  /// The outcome of an instance that ended before the upgrade.
  private final String expected;

  LastingInstances(ZeebeClient client, RestApi api) {
    Models.deploy(client, called());
    Models.deploy(client, model());
    long reference = start(api, "reference", Duration.ofSeconds(1));
    expected = finish(api, reference, "reference");
    for (String result : List.of("squares=[1,4,9]", "amount=42", "approved=true", "stock=0"))
      assertTrue(expected.contains(result), expected);

    while (names.keySet().stream().map(Models::partitionOf).distinct().count()
        < ProxiedCluster.PARTITIONS) {
      String name = PROCESS + "-" + names.size();
      names.put(start(api, name, DELAY), name);
    }
    for (long key : names.keySet()) waiting.put(key, waitsOf(api, key));
  }

  /// Since release 0.6, the expression of `total` has another result in new deployments.
  private static BpmnModelInstance model() {
    return Bpmn.createExecutableProcess(PROCESS)
        .startEvent("start")
        .parallelGateway("fork")
        .intermediateCatchEvent(
            "message", e -> e.message(m -> m.name("paid").zeebeCorrelationKeyExpression("name")))
        .parallelGateway("join")
        .scriptTask(
            "total",
            task ->
                task.zeebeExpression("[sum(squares) + amount, string(duration(\"P1D\") * 0.5)]")
                    .zeebeResultVariable("total"))
        .endEvent("end")
        .moveToNode("fork")
        .intermediateCatchEvent("timer", event -> event.timerWithDurationExpression("delay"))
        .connectTo("join")
        .moveToNode("fork")
        .userTask("approve", task -> task.zeebeUserTask())
        .connectTo("join")
        .moveToNode("fork")
        .userTask("review", task -> task.zeebeUserTask().zeebeFollowUpDate("2999-01-01T00:00:00Z"))
        .connectTo("join")
        .moveToNode("fork")
        .serviceTask(
            "square",
            task ->
                task.zeebeJobTypeExpression("name")
                    .multiInstance(
                        loop ->
                            loop.zeebeInputCollectionExpression(
                                    "for i in 1..%d return i".formatted(ITEMS))
                                .zeebeInputElement("item")
                                .zeebeOutputElementExpression("square")
                                .zeebeOutputCollection("squares")))
        .connectTo("join")
        .moveToNode("fork")
        .callActivity(
            "call", call -> call.zeebeProcessId(CALLED).zeebeOutputExpression("square", "stock"))
        .connectTo("join")
        .done();
  }

  private static BpmnModelInstance called() {
    return Bpmn.createExecutableProcess(CALLED)
        .startEvent()
        .serviceTask("reserve", task -> task.zeebeJobTypeExpression("name + \"-called\""))
        .endEvent()
        .done();
  }

  /// Starts an instance, and completes one item of its multi-instance task.
  private static long start(RestApi api, String name, Duration delay) {
    String request =
        "{'processDefinitionId':'%s','variables':{'name':'%s','delay':'%s'}}"
            .formatted(PROCESS, name, delay);
    long key = post(api, "/v2/process-instances", request).get("processInstanceKey").asLong();
    completeJob(api, name);
    return key;
  }

  /// Expects the same element instances, jobs, tasks and timers as before the upgrade.
  void expectWaiting(RestApi api) {
    waiting.forEach((key, waits) -> assertEquals(waits, waitsOf(api, key)));
  }

  private static String waitsOf(RestApi api, long key) {
    return List.of(
            search(api, "element-instances", key, "elementInstanceKey"),
            search(api, "element-instances", key, "state"),
            search(api, "jobs", key, "jobKey"),
            search(api, "user-tasks", key, "userTaskKey"),
            search(api, "timers", key, "dueDate"))
        .toString();
  }

  /// Expects an upgraded gateway to answer the queries that release 0.6 has added or changed, or to
  /// ask for the rest of the upgrade.
  void expectNewQueries(RestApi api) {
    for (long key : names.keySet()) {
      assertEquals(List.of("review"), tasks(api, key, "'isPostponed':true"));
      assertEquals(List.of("approve"), tasks(api, key, "'isPostponed':false"));
      assertEquals(List.of(), tasks(api, key, "'hasPostponement':true"));
      assertEquals(List.of("approve", "review"), tasks(api, key, "'hasPostponement':false"));
    }
    String path = "/v2/process-definitions/statistics/late-instances";
    var late = patiently(() -> api.send("POST", path, "{}"));
    if (late.status() == 501) assertTrue(late.body().contains("upgrade"), late::toString);
    else assertEquals("[]", late.json().get("items").toString());
  }

  private static List<String> tasks(RestApi api, long key, String filter) {
    String query = "{'filter':{'processInstanceKey':'%d',%s}}".formatted(key, filter);
    JsonNode page = post(api, "/v2/tasks/search", query);
    return page.findValuesAsText("elementId").stream().sorted().toList();
  }

  /// Advances the cluster's clock by a day, ends the other waits, and expects the outcome that the
  /// former version gave.
  void expectSameOutcome(RestApi api) {
    api.post("/v2/clock/advance", json("{'duration':%d}".formatted(DELAY.toMillis())));
    names.forEach((key, name) -> assertEquals(expected, finish(api, key, name), name));
  }

  /// Returns the elements that the instance has passed, and its variables at the end.
  private static String finish(RestApi api, long key, String name) {
    String message =
        "{'name':'paid','correlationKey':'%s','timeToLive':60000,'variables':{'amount':42}}"
            .formatted(name);
    post(api, "/v2/messages/publication", message);
    for (int i = 1; i < ITEMS; i++) completeJob(api, name);
    completeJob(api, name + "-called");
    for (String task : search(api, "user-tasks", key, "userTaskKey"))
      complete(api, "user-tasks", task, "{'approved':true}");
    Await.within(ThreeBrokers.PATIENCE)
        .every(100)
        .value(
            () -> search(api, "process-instances", key, "state"),
            List.of("COMPLETED")::equals,
            _ -> "Expected %s to end, but: %s".formatted(name, waitsOf(api, key)));

    var variables = new TreeMap<String, String>();
    String inScope = "{'filter':{'scopeKey':'%d'}}".formatted(key);
    for (JsonNode variable : post(api, "/v2/variables/search", inScope).get("items"))
      variables.put(variable.get("name").asText(), variable.get("value").asText());
    variables.keySet().removeAll(List.of("name", "delay"));
    return search(api, "element-instances", key, "elementId") + " " + variables;
  }

  /// Completes one job with the square of its variable `item`, or with 0.
  private static void completeJob(RestApi api, String type) {
    String request =
        "{'type':'%s','timeout':60000,'maxJobsToActivate':1,'requestTimeout':-1}".formatted(type);
    JsonNode job =
        Await.within(ThreeBrokers.PATIENCE)
            .every(100)
            .value(
                () -> post(api, "/v2/jobs/activation", request).at("/jobs/0"),
                JsonNode::isObject,
                _ -> "Expected a job of type " + type);
    int item = job.at("/variables/item").asInt();
    complete(api, "jobs", job.get("jobKey").asText(), "{'square':%d}".formatted(item * item));
  }

  private static void complete(RestApi api, String items, String key, String variables) {
    String path = "/v2/%s/%s/completion".formatted(items, key);
    String body = json("{'variables':%s}".formatted(variables));
    var response = patiently(() -> api.send("POST", path, body));
    assertEquals(204, response.status(), response::toString);
  }

  private static JsonNode post(RestApi api, String path, String request) {
    return patiently(() -> api.post(path, json(request)));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
