package io.skep.camunda7.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.OutboxSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.camunda.bpm.engine.MismatchingMessageCorrelationException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Messages and signals for instances that still run a delegate, which the test completes itself.
@Tag("slow")
class CorrelationIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(1)).every(50);

  private static ProcessCluster broker;
  private static SkepClient client;
  private static InstanceIds ids;
  private static Outbox outbox;
  private static JdbcTemplate jdbc;
  private static TransactionTemplate transaction;
  private static RuntimeService runtime;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new ProcessCluster(ClusterSpec.in(directory).inMemory()).start();
    URI address = URI.create("http://localhost:" + broker.restPort(0));
    client =
        new SkepClient(new ClientSettings(address, null, null, null, null, Duration.ofMinutes(1)));
    ids = new InstanceIds(client);
    var database = new DriverManagerDataSource("jdbc:h2:mem:correlation;DB_CLOSE_DELAY=-1");
    jdbc = new JdbcTemplate(database);
    transaction = new TransactionTemplate(new JdbcTransactionManager(database));
    Duration day = Duration.ofDays(1);
    var settings = new OutboxSettings(true, true, 2, Duration.ofMillis(50), day, day, day);
    outbox = new Outbox(client, ids, database, settings, Clock.systemUTC(), _ -> {});
    outbox.start();
    var api = new EngineApi(Vendor.CAMUNDA, CorrelationIT.class.getClassLoader());
    var converter = new VariableConverter(api, List.of(), Map.of(), _ -> new byte[0]);
    var cluster = new Cluster(api, converter, client, ids, outbox);
    runtime = (RuntimeService) api.proxy("engine.RuntimeService", new RuntimeCalls(cluster));
    try (var model = CorrelationIT.class.getResourceAsStream("/services/quote.xml")) {
      var file = Map.of("name", "quote.bpmn", "content", model.readAllBytes());
      JsonNode converted = client.post("/v2/conversions", Map.of("files", List.of(file)));
      client.deploy(Map.of("quote.bpmn", converted.at("/files/0/results/0/content").binaryValue()));
    }
  }

  @AfterAll
  static void stop() {
    if (outbox != null) outbox.stop();
    if (broker != null) broker.close();
  }

  @Test
  void shouldLetASignalWaitForTheDelegatesOfItsTransactionsStarts() {
    // given
    List<String> shops =
        transaction.execute(
            _ -> {
              List<String> started = List.of(start("shop", Map.of()), start("shop", Map.of()));
              runtime.signalEventReceived("opened");
              return started;
            });
    awaitOutcome("Waits for the delegates%");

    // when
    shops.forEach(CorrelationIT::runDelegate);

    // then
    for (String each : shops) awaitTask(each, "sell");
  }

  @Test
  void shouldLetASignalAndAMessageWaitWithoutATransaction() {
    // given
    String shop = start("shop", Map.of());
    String buyer = start("buyer", Map.of("request", "direct"));
    var signal =
        CompletableFuture.runAsync(
            () -> runtime.signalEventReceived("opened"), Thread::startVirtualThread);
    var message =
        CompletableFuture.runAsync(
            () -> runtime.correlateMessage("answered", Map.of("request", "direct")),
            Thread::startVirtualThread);
    assertThrows(
        TimeoutException.class,
        () -> CompletableFuture.anyOf(signal, message).get(500, TimeUnit.MILLISECONDS));

    // when
    runDelegate(shop);
    runDelegate(buyer);
    CompletableFuture.allOf(signal, message).join();

    // then
    awaitTask(shop, "sell");
    awaitTask(buyer, "decide");
    assertThrows(
        MismatchingMessageCorrelationException.class,
        () -> runtime.correlateMessage("answered", Map.of("request", "direct")));
  }

  @Test
  void shouldDeliverAReplyByAVariableThatItsSenderHasToo() {
    // given
    String buyer = start("buyer", Map.of("request", "r-1"));
    ProcessInstance seller =
        runtime
            .createMessageCorrelation("asked")
            .setVariable("request", "r-1")
            .correlateStartMessage();
    assertEquals("seller", seller.getProcessDefinitionKey());
    transaction.executeWithoutResult(
        _ ->
            runtime
                .createMessageCorrelation("answered")
                .processInstanceVariableEquals("request", "r-1")
                .setVariable("price", 5)
                .correlate());

    // when
    runDelegate(seller.getId());
    runDelegate(buyer);

    // then
    awaitTask(buyer, "decide");
    assertEquals(5, runtime.getVariable(buyer, "price"));
  }

  @Test
  void shouldDeliverToAllInstancesThatTheTransactionStarts() {
    // given
    List<String> buyers =
        transaction.execute(
            _ -> {
              List<String> started =
                  List.of(start("buyer", Map.of("batch", 1)), start("buyer", Map.of("batch", 1)));
              var all = runtime.createMessageCorrelation("answered");
              assertEquals(
                  2, all.processInstanceVariableEquals("batch", 1).correlateAllWithResult().size());
              return started;
            });

    // when
    buyers.forEach(CorrelationIT::runDelegate);

    // then
    for (String each : buyers) awaitTask(each, "decide");
  }

  @Test
  void shouldStartAnotherProcessOnceForAMessageToAll() {
    // given two instances that wait, and one that the sending transaction starts
    Map<String, Object> model = Map.of("model", 7);
    var owners = new ArrayList<>(List.of(start("owner", model), start("owner", model)));

    // when
    transaction.executeWithoutResult(
        _ -> {
          owners.add(start("owner", model));
          runtime
              .createMessageCorrelation("recalled")
              .processInstanceVariableEquals("model", 7)
              .correlateAll();
        });

    // then
    for (String each : owners) awaitTask(each, "return");
    assertEquals(
        1, client.search("process-instances", Map.of("processDefinitionId", "report")).size());
  }

  @Test
  void shouldSendAMessageAsRelease04HasStoredIt() {
    // given
    String buyer = start("buyer", Map.of());
    transaction.executeWithoutResult(
        _ -> outbox.send(Command.correlate("answered", null, Map.of()).orderedBy(buyer, null)));

    // when
    runDelegate(buyer);

    // then
    awaitTask(buyer, "decide");
  }

  private static String start(String process, Map<String, Object> variables) {
    return runtime.startProcessInstanceByKey(process, variables).getId();
  }

  private static void awaitOutcome(String pattern) {
    String sql = "select count(*) from skep_outbox where outcome like ?";
    AWAIT.until(pattern, () -> jdbc.queryForObject(sql, Integer.class, pattern) > 0);
  }

  private static JsonNode awaitItem(String resource, String instanceId) {
    AWAIT.until("the start", () -> ids.keyOf(instanceId).isPresent());
    var filter = Map.of("processInstanceKey", "" + ids.keyOf(instanceId).orElseThrow());
    return AWAIT
        .value(
            () -> client.search(resource, filter), found -> !found.isEmpty(), _ -> "no " + resource)
        .getFirst();
  }

  private static void runDelegate(String instanceId) {
    String key = awaitItem("jobs", instanceId).path("jobKey").asText();
    client.post("/v2/jobs/" + key + "/completion", Map.of());
  }

  private static void awaitTask(String instanceId, String elementId) {
    assertEquals(elementId, awaitItem("user-tasks", instanceId).path("elementId").asText());
  }
}
