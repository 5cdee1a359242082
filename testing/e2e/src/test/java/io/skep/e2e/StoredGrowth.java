package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/// Slots that have moved and a history in segments, for tests that check that an upgrade keeps
/// them.
record StoredGrowth(SkepProcess skep) {
  private static final int ENDED = 120;
  private static final int KEYS = 12;
  private static final long HUNDRED_YEARS_MS = Duration.ofDays(36_500).toMillis();

  /// Has a broker close small segments, and keep them for a hundred years.
  static SkepProcess configured(SkepProcess broker) {
    return broker
        .with("SKEP_BROKER_HISTORY_SEGMENTSIZE", "32KB")
        .with("SKEP_BROKER_HISTORY_KEEPFOR", "36500d");
  }

  /// Leaves ended instances, buffered messages and subscriptions on one partition, and adds two.
  void keep() {
    try (ZeebeClient client = skep.client()) {
      Models.deploy(client, Bpmn.createExecutableProcess("ended").startEvent().endEvent().done());
      Models.deploy(client, Models.messageThenTask("waiting", "paid", "order", "ship"));
    }
    for (int i = 0; i < ENDED; i++) create("ended", "e" + i);
    for (int i = 0; i < KEYS; i++) {
      create("waiting", "subscribed-" + i);
      publish("buffered-" + i);
    }
    var monitoring = new RestApi(skep.ports.monitoring());
    monitoring.send("PATCH", "/actuator/cluster", "{\"partitions\":{\"count\":3}}").json();
    Await.within(ThreeBrokers.PATIENCE)
        .until(
            "the end of the change",
            () -> patiently(() -> monitoring.get("/actuator/cluster")).json().has("lastChange"));
  }

  void expect() {
    assertEquals(ENDED, count("process-instances", "\"processDefinitionId\":\"ended\""));
    assertEquals(1, count("variables", "\"value\":\"\\\"e0\\\"\""));
    var homes = new TreeSet<Long>();
    for (int i = 0; i < KEYS; i++) {
      homes.add(publish("subscribed-" + i).path("messageKey").asLong() >> 51);
      create("waiting", "buffered-" + i);
    }
    assertEquals(Set.of(1L, 2L, 3L), homes);
    Await.within(ThreeBrokers.PATIENCE)
        .until("a job for each message", () -> count("jobs", "\"type\":\"ship\"") == 2 * KEYS);
  }

  private void create(String processId, String order) {
    post(
        "/v2/process-instances",
        "{\"processDefinitionId\":\"%s\",\"variables\":{\"order\":\"%s\"}}"
            .formatted(processId, order));
  }

  private JsonNode publish(String order) {
    return post(
        "/v2/messages/publication",
        "{\"name\":\"paid\",\"correlationKey\":\"%s\",\"timeToLive\":%d}"
            .formatted(order, HUNDRED_YEARS_MS));
  }

  private int count(String items, String filter) {
    return post("/v2/" + items + "/search", "{\"filter\":{" + filter + "}}")
        .at("/page/totalItems")
        .asInt();
  }

  private JsonNode post(String path, String json) {
    return patiently(() -> new RestApi(skep.ports.rest()).post(path, json));
  }
}
