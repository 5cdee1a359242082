package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.e2e.GrowingModel.Shape;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An instance that grows without end gets an incident and can be canceled. The broker does not
/// exit, and refuses no start of another process.
///
/// | Property | Default | Meaning |
/// |---|---|---|
/// | `memory` | `400m` | `SKEP_MEMORY` |
/// | `shapes` | all | names of [Shape]s, separated by commas |
/// | `seeds` | 1 | the number of models of each shape |
/// | `valueBytes` | random | the size of the values |
/// | `hogs` | 0 | the number of threads that only use the CPU |
@Tag("slow")
@Tag("heap")
class GrowingInstanceIT {
  private static final Await PATIENTLY = Await.within(Duration.ofMinutes(10)).every(500);

  @TempDir Path directory;
  @AutoClose private ProcessCluster cluster;
  private RestApi api;

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService others =
      Executors.newScheduledThreadPool(1 + Integer.getInteger("hogs", 0));

  private final Queue<String> refusals = new ConcurrentLinkedQueue<>();

  static Stream<GrowingModel> models() {
    String names = System.getProperty("shapes");
    List<Shape> shapes =
        names == null
            ? List.of(Shape.values())
            : Arrays.stream(names.split(",")).map(Shape::valueOf).toList();
    int first = Integer.getInteger("firstSeed", 1);
    return IntStream.range(first, first + Integer.getInteger("seeds", 1))
        .boxed()
        .flatMap(seed -> shapes.stream().map(shape -> model(shape, seed)));
  }

  private static GrowingModel model(Shape shape, int seed) {
    var random = new SplittableRandom(((long) seed << 32) + shape.name().hashCode());
    return GrowingModel.of(shape, random, Integer.getInteger("valueBytes", 0));
  }

  @BeforeEach
  void startBrokerAndNeighbor() {
    cluster = new ProcessCluster(ClusterSpec.in(directory).partitions(1));
    cluster.broker(0).with("SKEP_MEMORY", System.getProperty("memory", "400m"));
    api = new RestApi(cluster.start().restPort(0));
    deploy(Bpmn.convertToString(Bpmn.createExecutableProcess("other").startEvent().done()));
    for (int i = 0; i < Integer.getInteger("hogs", 0); i++)
      others.execute(
          () -> {
            while (!Thread.interrupted()) Thread.onSpinWait();
          });
    var _ = others.scheduleWithFixedDelay(this::startNeighbor, 0, 50, TimeUnit.MILLISECONDS);
  }

  @ParameterizedTest
  @MethodSource("models")
  void shouldStopTheInstanceAndKeepStartingOthers(GrowingModel model) {
    // given
    deploy(model.xml());

    // when
    String key = start(GrowingModel.ID, model.variables());

    // then
    await("an incident", () -> incident() != null);
    JsonNode incident = incident();
    String message = incident.get("errorMessage").asText();
    System.out.printf("%s: %s%n%s%n", model, message, api.get("/v2/process-usage").body());
    assertTrue(message.contains("SKEP_MEMORY") || message.contains("without waiting"), message);

    // when: an operator tries to continue it
    String resolution =
        "/v2/incidents/%s/resolution".formatted(incident.get("incidentKey").asText());
    assertEquals(204, patiently(() -> api.send("POST", resolution, "{}")).status());

    // then
    await("another incident", () -> incident() != null);

    // when
    String instance = "/v2/process-instances/" + key;
    patiently(() -> api.send("POST", instance + "/cancellation", "{}"));

    // then
    await("the end", () -> patiently(() -> api.get(instance)).body().contains("\"TERMINATED\""));
    assertEquals(List.of(), refusals.stream().limit(5).toList());
  }

  private JsonNode incident() {
    String search = "{\"filter\":{\"state\":\"ACTIVE\"},\"page\":{\"limit\":1}}";
    return patiently(() -> api.post("/v2/incidents/search", search)).get("items").get(0);
  }

  private void await(String what, BooleanSupplier isDone) {
    SkepProcess broker = cluster.broker(0);
    PATIENTLY.until(
        what,
        () -> {
          try {
            return isDone.getAsBoolean();
          } finally {
            assertTrue(broker.isAlive(), broker::log);
          }
        });
  }

  private void startNeighbor() {
    try {
      start("other", "{}");
    } catch (RestApi.Outage | AssertionError e) {
      refusals.add(e.toString());
    }
  }

  private void deploy(String xml) {
    patiently(() -> api.upload("/v2/deployments", "resources", "model.bpmn", xml.getBytes(UTF_8)));
  }

  private String start(String process, String variables) {
    String body = "{\"processDefinitionId\":\"%s\",\"variables\":%s}".formatted(process, variables);
    return api.post("/v2/process-instances", body).path("processInstanceKey").asText();
  }
}
