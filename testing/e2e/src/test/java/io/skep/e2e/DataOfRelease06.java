package io.skep.e2e;

import static io.skep.e2e.EndedInstances.search;
import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The delayed steps that release 0.6 stores. The paused process `payment` has instances whose job
/// and user task were completed, and whose message was correlated, during the pause. The suspended
/// instances of `claim` hold the result of the instance that they have called.
///
/// Each process has [#INSTANCES] instances. The causes of the first half come from [#create], and
/// the others from [#change], so that a snapshot can lie between them.
final class DataOfRelease06 {
  private static final int INSTANCES = 4;
  private static final String PAUSE = "/v2/processes/payment/pause";
  private static final Await PATIENTLY = Await.within(ThreeBrokers.PATIENCE).every(100);

  /// By the variable `number` of their instances, which counts from 1.
  private final List<JsonNode> charges;

  private final List<JsonNode> assessments;

  private DataOfRelease06(RestApi api) {
    charges = activate(api, "charge");
    assessments = activate(api, "assess");
  }

  static DataOfRelease06 create(RestApi api) {
    try (InputStream in = DataOfRelease06.class.getResourceAsStream("/delayed-steps.bpmn")) {
      byte[] file = in.readAllBytes();
      patiently(() -> api.upload("/v2/deployments", "resources", "delayed-steps.bpmn", file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (String process : List.of("payment", "claim"))
      for (int number = 1; number <= INSTANCES; number++) start(api, process, number);
    var data = new DataOfRelease06(api);
    send(api, "PUT", PAUSE, "");
    for (long key : instances(api, "claim")) send(api, "POST", pathOf(key) + "/suspension", "");
    data.sendResults(api, 1);
    return data;
  }

  void change(RestApi api) {
    sendResults(api, 1 + INSTANCES / 2);
  }

  private void sendResults(RestApi api, int first) {
    for (int number = first; number < first + INSTANCES / 2; number++) {
      JsonNode charge = charges.get(number - 1);
      complete(api, "jobs", charge.get("jobKey").asText(), "amount", 10 * number);
      long payment = charge.get("processInstanceKey").asLong();
      String task = search(api, "user-tasks", payment, "userTaskKey").getFirst();
      complete(api, "user-tasks", task, "approval", 100 * number);
      String message =
          "{'name':'receipt','correlationKey':'payment-%d','timeToLive':60000,'variables':{'receipt':%d}}"
              .formatted(number, 1000 * number);
      send(api, "POST", "/v2/messages/publication", message);
      complete(api, "jobs", assessments.get(number - 1).get("jobKey").asText(), "damage", -number);
    }
    long totals = start(api, "totals", first);
    awaitEnd(api, totals);
  }

  /// Expects that no instance has got past its delayed steps.
  static void expectWaiting(RestApi api) {
    for (String process : List.of("payment", "claim"))
      for (long key : instances(api, process)) assertEquals("", variable(api, key, "result"));
    for (long key : instances(api, "totals", 2))
      assertEquals("180300", variable(api, key, "result"));
  }

  /// Resumes all instances, and expects that each ends with the values of its own causes.
  static void expectEndAfterResuming(RestApi api) {
    send(api, "DELETE", PAUSE, "");
    for (long key : instances(api, "payment")) {
      awaitEnd(api, key);
      String expected = "[%1$s0,%1$s00,%1$s000]".formatted(variable(api, key, "number"));
      assertEquals(expected, variable(api, key, "result"));
    }
    for (long key : instances(api, "claim")) {
      send(api, "POST", pathOf(key) + "/resumption", "");
      awaitEnd(api, key);
      assertEquals("-" + variable(api, key, "number"), variable(api, key, "result"));
    }
  }

  private static long start(RestApi api, String process, int number) {
    String body =
        "{'processDefinitionId':'%s','variables':{'number':%d}}".formatted(process, number);
    return post(api, "/v2/process-instances", body).get("processInstanceKey").asLong();
  }

  private static List<JsonNode> activate(RestApi api, String type) {
    String request =
        "{'type':'%s','timeout':3600000,'maxJobsToActivate':10,'requestTimeout':-1}"
            .formatted(type);
    var jobs = new ArrayList<JsonNode>();
    PATIENTLY.until(
        "the jobs of " + type,
        () -> {
          post(api, "/v2/jobs/activation", request).path("jobs").forEach(jobs::add);
          return jobs.size() == INSTANCES;
        });
    jobs.sort((a, b) -> a.at("/variables/number").asInt() - b.at("/variables/number").asInt());
    return jobs;
  }

  private static void complete(RestApi api, String items, String key, String name, int value) {
    String body = "{'variables':{'%s':%d}}".formatted(name, value);
    send(api, "POST", "/v2/%s/%s/completion".formatted(items, key), body);
  }

  private static List<Long> instances(RestApi api, String process) {
    return instances(api, process, INSTANCES);
  }

  private static List<Long> instances(RestApi api, String process, int count) {
    String query = "{'filter':{'processDefinitionId':'%s'}}".formatted(process);
    JsonNode items = post(api, "/v2/process-instances/search", query).get("items");
    assertEquals(count, items.size(), items::toString);
    return IntStream.range(0, count)
        .mapToObj(i -> items.get(i).get("processInstanceKey").asLong())
        .toList();
  }

  private static void awaitEnd(RestApi api, long key) {
    PATIENTLY.value(
        () -> search(api, "process-instances", key, "state"),
        List.of("COMPLETED")::equals,
        state -> "Expected instance %d to end, but it is %s".formatted(key, state));
  }

  /// Returns the JSON text of a variable of the process instance; empty if it has none.
  private static String variable(RestApi api, long key, String name) {
    String query = "{'filter':{'scopeKey':'%d','name':'%s'}}".formatted(key, name);
    return post(api, "/v2/variables/search", query).at("/items/0/value").asText();
  }

  private static String pathOf(long instanceKey) {
    return "/v2/process-instances/" + instanceKey;
  }

  private static JsonNode post(RestApi api, String path, String body) {
    return patiently(() -> api.post(path, body.replace('\'', '"')));
  }

  private static void send(RestApi api, String method, String path, String body) {
    var response = patiently(() -> api.send(method, path, body.replace('\'', '"')));
    assertEquals(2, response.status() / 100, response::toString);
  }
}
