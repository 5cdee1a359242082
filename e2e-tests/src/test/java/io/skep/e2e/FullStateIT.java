package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker with a small heap takes each kind of state until it refuses more. It then has to
/// restart with all of it.
@Tag("slow")
class FullStateIT {
  /// The heap of `SKEP_MEMORY=400m`.
  private static final int HEAP_MB = 194;

  private static final int PARTITIONS = 2;
  private static final Duration PATIENCE = Duration.ofMinutes(8);
  private static final LargeFiles FILES = new LargeFiles(10_000, 200_000);

  @TempDir Path directory;
  @AutoClose private SkepProcess first;

  /// How many of each kind of definition were accepted at least.
  private int rounds;

  @Test
  void shouldRestartWithAllThatItAccepted() {
    // given
    first = broker(0).start();
    fillDirectory();
    fillHeap();

    // when
    first.kill();
    first.start();

    // then
    assertHasState(first, 0);
  }

  private SkepProcess broker(int nodeId) {
    return SkepProcess.broker(directory.resolve("broker-" + nodeId))
        .with("JAVA_OPTS", "-Xmx%dm".formatted(HEAP_MB))
        .with("ZEEBE_BROKER_CLUSTER_NODEID", nodeId)
        .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", nodeId + 1)
        .with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", PARTITIONS)
        .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", 1)
        .with("SKEP_BROKER_STATE_RESIDENTINSTANCES", 1_000)
        .with("SKEP_BROKER_HISTORY_FROMSTART", true)
        // A busy machine is no fault.
        .with("ZEEBE_BROKER_GATEWAY_CLUSTER_REQUESTTIMEOUT", "50s");
  }

  /// Users share their limit with groups, which have no passwords to be hashed.
  private void fillDirectory() {
    var api = new RestApi(first.ports.rest());
    String text = "d".repeat(2_000);
    String user = "{\"username\": \"user-%d\", \"password\": \"a-long-secret\", \"name\": \"%s\"}";
    String group = "{\"groupId\": \"group-%d\", \"name\": \"g\", \"description\": \"%s\"}";
    String variable = "{\"name\": \"v%d\", \"value\": \"%s\"}";
    patiently(() -> api.post("/v2/users", user.formatted(-1, "")));
    postUntilRejected(api, "/v2/groups", group, text);
    postUntilRejected(api, "/v2/users", user, "n".repeat(250));
    postUntilRejected(api, "/v2/cluster-variables/global", variable, text.repeat(10));
  }

  private static void postUntilRejected(RestApi api, String path, String template, String text) {
    for (int i = 0; ; i++) {
      String body = template.formatted(i, text);
      RestApi.Response response = patiently(() -> api.send("POST", path, body));
      if (response.status() / 100 == 2) continue;
      assertTrue(response.body().contains(" bytes"), response::toString);
      return;
    }
  }

  private void fillHeap() {
    var api = new RestApi(first.ports.rest());
    List<IntConsumer> kinds =
        List.of(
            i -> deploy(api, "order.bpmn", FILES.process("order", i)),
            i -> deploy(api, "other.bpmn", FILES.process("process-" + i, i)),
            i -> deploy(api, "a.form", FILES.form("form-" + i, i)),
            i -> deploy(api, "a.dmn", FILES.decision("decision-" + i, i)),
            i -> deploy(api, "file-%d.txt".formatted(i), FILES.text(i)),
            i ->
                api.post(
                    "/v2/process-instances",
                    "{\"processDefinitionId\": \"order\", \"variables\": {\"key\": \"k%d\"}}"
                        .formatted(i)));
    IntConsumer message =
        i ->
            api.post(
                "/v2/messages/publication",
                """
                {"name": "kept", "correlationKey": "k", "messageId": "m%d", "timeToLive": 3600000,
                 "variables": {"text": "%s"}}
                """
                    .formatted(i, FILES.text(i)));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // Messages are accepted for longer than the rest; FullHeapIT publishes them up to refusal.
    while (isAccepted(message, rounds)
        && kinds.stream().allMatch(kind -> isAccepted(kind, rounds))) {
      assertTrue(System.nanoTime() < deadline, first::log);
      rounds++;
    }
    for (IntConsumer kind : kinds) assertFalse(isAccepted(kind, rounds + 1));
    assertTrue(rounds > 30, () -> "Only %d rounds: %s".formatted(rounds, first.log()));
  }

  /// Repeats a request until it is accepted, or refused because the heap is full.
  private boolean isAccepted(IntConsumer request, int number) {
    return patiently(
        () -> {
          try {
            request.accept(number);
            return true;
          } catch (RestApi.Outage e) {
            assertTrue(first.isAlive(), first::log);
            if (e.toString().contains("of a heap of %d MB".formatted(HEAP_MB))) return false;
            throw e;
          }
        });
  }

  private static void deploy(RestApi api, String name, String content) {
    api.upload("/v2/deployments", "resources", name, content.getBytes(UTF_8));
  }

  /// @param check counts from 0; each check ends instances of its own
  private void assertHasState(SkepProcess broker, int check) {
    var api = new RestApi(broker.ports.rest());
    for (int i : List.of(check, rounds - 1 - check)) {
      String decision = "{\"decisionDefinitionId\": \"decision-%d\"}".formatted(i);
      var result = patiently(() -> api.post("/v2/decision-definitions/evaluation", decision));
      assertEquals(Integer.toString(i), result.path("output").asText());
      // The instance waits in a version of its own.
      String paid = "{\"name\": \"paid\", \"correlationKey\": \"k%d\"}".formatted(i);
      patiently(() -> api.post("/v2/messages/correlation", paid));
      String begin = "{\"name\": \"begin-process-%d\"}".formatted(i);
      patiently(() -> api.post("/v2/messages/correlation", begin));
    }
    String filter = "{\"filter\": {\"processDefinitionId\": \"order\"}, \"page\": {\"limit\": 1}}";
    var found = patiently(() -> api.post("/v2/process-definitions/search", filter));
    assertTrue(found.path("page").path("totalItems").asInt() >= rounds);
    assertEquals(200, patiently(() -> api.get("/v2/users/user--1")).status());
    assertEquals(200, patiently(() -> api.get("/v2/cluster-variables/global/v0")).status());
    assertTrue(broker.isAlive(), broker::log);
  }
}
