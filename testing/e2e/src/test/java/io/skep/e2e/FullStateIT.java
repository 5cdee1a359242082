package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.ZeebeFuture;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker with a small heap takes each kind of state until it refuses more. It then has to
/// restart, and an empty broker with the same heap has to be able to take over.
@Tag("slow")
@Tag("heap")
class FullStateIT {
  // Without ClusterSpec: it exhausts or breaks the disk or the heap of a process.

  /// The heap of `SKEP_MEMORY=400m`.
  private static final int HEAP_MB = 194;

  private static final int PARTITIONS = 2;
  private static final int IN_FLIGHT = 128;
  private static final Duration PATIENCE = Duration.ofMinutes(8);
  private static final LargeFiles FILES = new LargeFiles(10_000, 200_000);

  /// A round takes almost 1 MB of heap, and the broker needs three seconds to notice that it is
  /// full. The pause limits how far a fast machine fills it beyond its limit.
  private static final int ROUND_PAUSE_MS = 100;

  @TempDir Path directory;
  @AutoClose private SkepProcess first;
  @AutoClose private SkepProcess second;

  /// How many of each kind of definition were accepted at least.
  private int rounds;

  private final List<String> instanceKeys = new ArrayList<>();
  private final SortedSet<Integer> acceptedMessages = new ConcurrentSkipListSet<>();

  @Test
  void shouldRestartAndGiveAnEmptyFollowerAllThatItAccepted() throws InterruptedException {
    // given
    first = broker(0).start();
    fillDirectory();
    fillWithDefinitionsAndInstances();
    fillWithMessagesAndSubscriptions();

    // when
    first.kill();
    first.start();

    // then
    assertHasState(first, 0);

    // when
    second =
        broker(1)
            .with(
                "ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS", "127.0.0.1:" + first.ports.internal())
            .start();
    scale("{\"brokers\": {\"add\": [1]}, \"partitions\": {\"replicationFactor\": 2}}");
    scale("{\"brokers\": {\"remove\": [0]}, \"partitions\": {\"replicationFactor\": 1}}");
    first.kill();

    // then
    assertHasState(second, 1);

    // when: a full broker refuses the messages that the last check needs
    second.kill();
    second.with("JAVA_OPTS", "-Xmx%dm".formatted(2 * HEAP_MB)).start();

    // then
    assertHasMessagesAndSubscriptions(second);
  }

  @Test
  void shouldRestartWithMoreVersionsThanFitIntoTheHeap() {
    // given: 8 partitions times 150 versions of 200 KB
    first = broker(0).with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 8).start();
    var api = new RestApi(first.ports.rest());
    var files = new LargeFiles(200_000, 10);
    IntConsumer version = i -> deploy(api, "order.bpmn", files.process("order", i));
    for (int i = 0; i < 150; i++) assertTrue(isAccepted(version, i), first::log);

    // when
    first.terminate();
    first.start();

    // then
    for (int number : List.of(1, 75, 150)) {
      String instance =
          """
          {"processDefinitionId": "order", "processDefinitionVersion": %d, "variables": {"key": "k"}}
          """
              .formatted(number);
      var created = patiently(() -> api.post("/v2/process-instances", instance));
      assertEquals(number, created.path("processDefinitionVersion").asInt());
    }
  }

  private SkepProcess broker(int nodeId) {
    return SkepProcess.broker(directory.resolve("broker-" + nodeId))
        .with("JAVA_OPTS", "-Xmx%dm".formatted(HEAP_MB))
        .with("ZEEBE_BROKER_CLUSTER_NODEID", nodeId)
        .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", nodeId + 1)
        .with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", PARTITIONS)
        .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", 1)
        .with("SKEP_BROKER_STATE_RESIDENTINSTANCES", 1_000)
        .withLongRequestTimeout();
  }

  private static ZeebeFuture<?> publish(ZeebeClient client, int number) {
    return client
        .newPublishMessageCommand()
        .messageName("begin-order")
        .correlationKey("c" + number)
        .messageId("m" + number)
        .variables(Map.of("key", "s" + number))
        .timeToLive(Duration.ofHours(1))
        .send();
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

  private void fillWithDefinitionsAndInstances() {
    var api = new RestApi(first.ports.rest());
    IntFunction<String> instance =
        i -> "{\"processDefinitionId\": \"order\", \"variables\": {\"key\": \"k%d\"}}".formatted(i);
    List<IntConsumer> kinds =
        List.of(
            i -> deploy(api, "order.bpmn", FILES.process("order", i)),
            i -> deploy(api, "other.bpmn", FILES.process("process-" + i, i)),
            i -> deploy(api, "a.form", FILES.form("form-" + i, i)),
            i -> deploy(api, "a.dmn", FILES.decision("decision-" + i, i)),
            i -> deploy(api, "file-%d.txt".formatted(i), FILES.text(i)),
            i ->
                instanceKeys.add(
                    api.post("/v2/process-instances", instance.apply(i))
                        .path("processInstanceKey")
                        .asText()));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // A refusal ends when evictions have freed enough, so the heap is full only once every kind is
    // refused.
    // Not polling: it fills the broker as fast as it accepts requests.
    while (true) {
      assertTrue(System.nanoTime() < deadline, first::log);
      if (kinds.stream().allMatch(kind -> isAccepted(kind, rounds))) rounds++;
      else if (kinds.stream().noneMatch(kind -> isAccepted(kind, rounds))) break;
      SkepProcess.pause(ROUND_PAUSE_MS);
    }
    assertTrue(rounds > 30, () -> "Only %d rounds: %s".formatted(rounds, first.log()));
  }

  /// Messages are accepted for longer than the rest. Each of these is buffered, and starts an
  /// instance that opens a subscription.
  private void fillWithMessagesAndSubscriptions() throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    var inFlight = new Semaphore(IN_FLIGHT);
    var refused = new AtomicBoolean();
    try (ZeebeClient client = first.client()) {
      // Not polling: it fills the broker as fast as it accepts requests.
      for (int i = 0; !refused.get(); i++) {
        assertTrue(System.nanoTime() < deadline && first.isAlive(), first::log);
        inFlight.acquire();
        int number = i;
        publish(client, number)
            .whenComplete(
                (_, e) -> {
                  if (e == null) acceptedMessages.add(number);
                  else if (e.toString().contains("rejects messages")) refused.set(true);
                  inFlight.release();
                });
      }
      inFlight.acquire(IN_FLIGHT);
    }
    assertFalse(acceptedMessages.isEmpty(), () -> "No message was accepted: " + first.log());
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
      String cancellation = "/v2/process-instances/%s/cancellation".formatted(instanceKeys.get(i));
      assertEquals(204, patiently(() -> api.send("POST", cancellation, "{}")).status());
    }
    String filter = "{\"filter\": {\"processDefinitionId\": \"order\"}, \"page\": {\"limit\": 1}}";
    var found = patiently(() -> api.post("/v2/process-definitions/search", filter));
    assertTrue(found.path("page").path("totalItems").asInt() >= rounds);
    assertEquals(200, patiently(() -> api.get("/v2/users/user--1")).status());
    assertEquals(200, patiently(() -> api.get("/v2/cluster-variables/global/v0")).status());
    assertTrue(broker.isAlive(), broker::log);
  }

  private void assertHasMessagesAndSubscriptions(SkepProcess broker) {
    var api = new RestApi(broker.ports.rest());
    String paid = "{\"name\": \"paid\", \"correlationKey\": \"%s\"}";
    for (int i : Set.copyOf(List.of(acceptedMessages.first(), acceptedMessages.last()))) {
      String duplicate =
          "{\"name\": \"begin-order\", \"correlationKey\": \"c%1$d\", \"messageId\": \"m%1$d\"}"
              .formatted(i);
      var response = patiently(() -> api.send("POST", "/v2/messages/publication", duplicate));
      assertEquals(409, response.status(), response::toString);
      // A message also starts a held process. Its instance subscribes when the hold has ended.
      String message = paid.formatted("s" + i);
      Await.within(Duration.ofMinutes(1))
          .every(200)
          .until(
              () ->
                  patiently(() -> api.send("POST", "/v2/messages/correlation", message)).status()
                      == 200,
              broker::log);
    }
    patiently(() -> api.post("/v2/messages/correlation", paid.formatted("k" + rounds / 2)));
    String begin = "{\"name\": \"begin-process-0\", \"variables\": {\"key\": \"last\"}}";
    patiently(() -> api.post("/v2/messages/correlation", begin));
  }

  private void scale(String change) {
    var monitoring = new RestApi(second.ports.monitoring());
    await(() -> monitoring.send("PATCH", "/actuator/cluster", change).status() == 202);
    await(() -> !monitoring.get("/actuator/cluster").body().contains("\"pendingChange\":{"));
  }

  private void await(BooleanSupplier condition) {
    Await.within(PATIENCE)
        .every(200)
        .until(
            () -> {
              assertTrue(first.isAlive(), first::log);
              assertTrue(second.isAlive(), second::log);
              return patiently(condition::getAsBoolean);
            },
            second::log);
  }
}
