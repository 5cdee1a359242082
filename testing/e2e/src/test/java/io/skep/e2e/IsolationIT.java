package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import io.skep.harness.Speed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One team's processes take all that they can of three small brokers, while a second team keeps
/// starting instances. No broker exits, and no request of the second team fails.
@Tag("slow")
@Tag("isolation")
class IsolationIT {
  /// Together they need more than the heap. `-Dloops=60` for a longer run.
  private static final int LOOPS = Integer.getInteger("loops", 25);

  private static final int ITEMS = 10_000;
  private static final int STARTS_PER_SECOND = 20;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);
  private static final Await PATIENTLY = Await.within(Duration.ofMinutes(10)).every(1_000);

  @TempDir Path directory;
  @AutoClose private ProcessCluster cluster;
  private RestApi api;

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestNanos = new AtomicLong();

  @BeforeEach
  void startClusterAndSecondTeam() {
    var spec = ClusterSpec.in(directory).brokers(3).partitions(1);
    cluster = new ProcessCluster(spec.with("zeebe.broker.cluster.electionTimeout=10s"));
    cluster.brokers().forEach(broker -> broker.with("SKEP_MEMORY", "400m"));
    api = new RestApi(cluster.start().restPort(0));
    deploy(Bpmn.createExecutableProcess("other").startEvent().endEvent().done());
    patiently(() -> start("other", "{}"));
    var _ =
        clock.scheduleAtFixedRate(
            () -> requests.execute(this::startAsSecondTeam),
            0,
            1_000 / STARTS_PER_SECOND,
            TimeUnit.MILLISECONDS);
  }

  @Test
  void shouldServeASecondTeamBesideCostlyExpressionsAndManyParallelLoops() {
    // given
    deploy(
        Bpmn.createExecutableProcess("match")
            .startEvent()
            .scriptTask(
                "join",
                task ->
                    task.zeebeExpression("count(for a in rows return rows[item.id = a.id])")
                        .zeebeResultVariable("found"))
            .done());
    deploy(
        Bpmn.createExecutableProcess("mailing")
            .startEvent()
            .serviceTask("write", task -> task.zeebeJobType("letter"))
            .multiInstance(
                loop ->
                    loop.parallel()
                        .zeebeInputCollectionExpression("for i in 1.." + ITEMS + " return i")
                        .zeebeInputElement("item"))
            .done());
    String rows =
        IntStream.range(0, 1_500).mapToObj("{\"id\": %d}"::formatted).collect(joining(","));

    // when: each evaluation runs up to its limit of steps
    for (int i = 0; i < 8; i++) start("match", "{\"rows\": [%s]}".formatted(rows));

    // then
    await("incidents", "match", "ACTIVE", 8);

    // when: the worker is away
    var loops = new ArrayList<String>();
    for (int i = 0; i < LOOPS; i++) loops.add(patiently(() -> start("mailing", "{}")));

    // then
    PATIENTLY.until("all jobs of the loops, or a hold", this::haveLoopsStoppedGrowing);

    // when
    for (String key : loops)
      patiently(() -> api.send("POST", "/v2/process-instances/" + key + "/cancellation", "{}"));

    // then
    await("process-instances", "mailing", "TERMINATED", LOOPS);
    clock.close();
    requests.close();
    assertEquals(List.of(), failures.stream().limit(5).toList());
    Duration longest = Duration.ofNanos(longestNanos.get());
    System.out.printf("The second team waited for up to %d ms%n", longest.toMillis());
    Speed.assertFastEnough(longest.compareTo(LONGEST_WAIT) <= 0, () -> "Waited for " + longest);
  }

  private void startAsSecondTeam() {
    long startNanos = System.nanoTime();
    try {
      start("other", "{}");
    } catch (RestApi.Outage | AssertionError e) {
      failures.add(e.toString());
    }
    longestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
  }

  private void deploy(BpmnModelInstance model) {
    byte[] file = Bpmn.convertToString(model).getBytes(UTF_8);
    patiently(() -> api.upload("/v2/deployments", "resources", "model.bpmn", file));
  }

  private String start(String process, String variables) {
    String body =
        "{\"processDefinitionId\": \"%s\", \"variables\": %s}".formatted(process, variables);
    return api.post("/v2/process-instances", body).path("processInstanceKey").asText();
  }

  private boolean haveLoopsStoppedGrowing() {
    assertBrokersAreAlive();
    for (JsonNode item : patiently(() -> api.get("/v2/process-usage")).json().path("items"))
      if (item.path("processDefinitionId").asText().equals("mailing"))
        return item.path("activeElements").asLong() >= (long) LOOPS * ITEMS
            || !item.path("heldOnPartitions").isEmpty();
    return false;
  }

  private void assertBrokersAreAlive() {
    for (SkepProcess broker : cluster.brokers()) assertTrue(broker.isAlive(), broker::log);
  }

  /// Waits until a search finds its last expected item.
  private void await(String resource, String process, String state, int count) {
    String search =
        """
        {"filter": {"processDefinitionId": "%s", "state": "%s"}, "page": {"from": %d, "limit": 1}}
        """
            .formatted(process, state, count - 1);
    PATIENTLY.until(
        "%d %s of %s".formatted(count, resource, process),
        () -> {
          assertBrokersAreAlive();
          return !patiently(() -> api.post("/v2/" + resource + "/search", search))
              .path("items")
              .isEmpty();
        });
  }
}
