package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.skep.e2e.LimitCases.Call;
import io.skep.e2e.LimitCases.Kind;
import io.skep.e2e.LimitCases.Limit;
import io.skep.e2e.LimitCases.Result;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A broker with the least memory, and requests at its limits.
@Tag("slow")
@Tag("limits")
@Timeout(600)
class LimitsIT {
  // Without ClusterSpec: it exhausts or breaks the disk or the heap of a process.

  private static final int COPIES_AT_ONCE = 4;
  private static final Executor THREADS = Thread::startVirtualThread;

  @TempDir Path directory;

  private SkepProcess smallBroker() {
    return SkepProcess.broker(directory).with("SKEP_MEMORY", "256m").withLongRequestTimeout();
  }

  @Test
  void shouldTakeTheLargestAndRefuseTheNextWhileOthersAreServed() throws IOException {
    List<Limit> limits = Limit.stated();
    assertFalse(limits.isEmpty());
    try (var skep = smallBroker().with("SKEP_CONNECTORS_ENABLED", true).start();
        ZeebeClient client = skep.client()) {
      // given
      Models.deploy(client, Models.oneTask(LimitCases.PROCESS, "limited"));
      Models.deploy(client, Models.oneTask("small", "small"));
      ManagedChannel channel =
          ManagedChannelBuilder.forAddress("127.0.0.1", skep.ports.gateway())
              .usePlaintext()
              .build();
      var rest = new RestApi(skep.ports.rest());
      rest.upload("/v2/deployments", "resources", "hooked.bpmn", LimitCases.HOOKED.getBytes(UTF_8));
      var cases = new LimitCases(rest, GatewayGrpc.newBlockingStub(channel));
      var isOver = new AtomicBoolean();
      var served = new AtomicLong();
      var other = CompletableFuture.runAsync(() -> startSmall(client, isOver, served), THREADS);

      // when
      try {
        var everything = new ArrayList<>(cases.ofText(4_000_000));
        for (Call call : everything) assertEquals(Kind.DONE, patiently(call).kind());
        sendAtOnce(everything, served);
        for (Limit limit : limits) {
          List<Call> allowed = cases.of(limit, limit.max());
          List<Call> refused = cases.of(limit, limit.max() + 1);
          for (Call call : refused) assertRefused(limit, patiently(call));
          for (Call call : allowed) assertTaken(limit, patiently(call));
          sendAtOnce(allowed, served);
          everything.addAll(allowed);
          everything.addAll(refused);
        }
        sendAtOnce(everything, served);
      } catch (AssertionError e) {
        throw new AssertionError(e.getMessage() + "\n" + skep.log(), e);
      } finally {
        isOver.set(true);
        channel.shutdownNow();
      }
      other.join();
      assertFalse(skep.log().contains("OutOf"), skep::log);
      skep.kill();
      skep.start();

      // then
      assertEquals(served.get(), count(rest, "process-instances", "processDefinitionId", "small"));
      assertEquals(200, skep.page("/health").statusCode());
    }
  }

  @Test
  void shouldStopExpressionsAndInstancesThatOutgrowTheHeap() throws IOException {
    try (var skep = smallBroker().start();
        ZeebeClient client = skep.client()) {
      // given
      var rest = new RestApi(skep.ports.rest());
      Models.deploy(client, Models.oneTask("growing", "growing"));
      long instance = Models.create(client, "growing");

      // when
      for (String expression :
          List.of(
              "context(for i in 1..300000 return {key: string(i), value: i})",
              "for i in 1..140000 return function(x) x + i",
              "{s: string join(for i in 1..1000 return \"xxxxxxxxxx\"), r: for i in 1..9000 return s}.r")) {
        var refusal =
            assertThrows(
                AssertionError.class,
                () ->
                    RestApi.patiently(
                        () ->
                            rest.post(
                                "/v2/expression/evaluation",
                                "{\"expression\":\"=%s\"}"
                                    .formatted(expression.replace("\"", "\\\"")))));
        assertTrue(refusal.getMessage().contains("more than 12 MB"), refusal::getMessage);
      }
      int taken = 0;
      while (addsVariable(client, instance, "v" + taken)) taken++;
      skep.kill();
      skep.start();

      // then
      assertEquals(8, taken);
      assertEquals(taken, count(rest, "variables", "processInstanceKey", "" + instance));
      assertFalse(skep.log().contains("OutOf"), skep::log);
    }
  }

  @Test
  void shouldRefuseALargeCommandWhereSeveralPartitionsShareTheHeap() {
    try (var skep = smallBroker().with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 3).start();
        ZeebeClient client = skep.client()) {
      // given
      Models.deploy(client, Models.oneTask("large", "large"));
      String large = "{\"a\":\"%s\"}".formatted("x".repeat(2_000_000));

      // when
      var refusal =
          assertThrows(ClientStatusException.class, () -> Models.create(client, "large", large));

      // then
      assertEquals(Status.Code.INVALID_ARGUMENT, refusal.getStatusCode());
      assertTrue(
          refusal
              .getMessage()
              .contains("at most 8388608 bytes of memory, but this one takes about 10000540"),
          refusal::getMessage);
    }
  }

  /// @return whether the instance has room for a million bytes more
  private static boolean addsVariable(ZeebeClient client, long instance, String name) {
    var command =
        client.newSetVariablesCommand(instance).variables(Map.of(name, "x".repeat(1_000_000)));
    return RestApi.patiently(
        () -> {
          try {
            command.requestTimeout(ThreeBrokers.PATIENCE).send().join();
            return true;
          } catch (ClientStatusException e) {
            if (e.getStatusCode() == Status.Code.FAILED_PRECONDITION) return false;
            throw new RestApi.Outage(e.getMessage());
          }
        });
  }

  /// The log was written by commit 3511c162, which acknowledged the start and then ran out of heap.
  /// `LogReaderTest` bounds the copies of such an entry that the broker holds while it applies it.
  @Test
  void shouldOpenALogWithAnInstanceOf300000Variables() throws IOException {
    // given
    PackedData.resource("/data-with-300000-variables.zip", directory.resolve("data"));

    try (var skep = smallBroker()) {
      var rest = new RestApi(skep.ports.rest());
      for (int start = 0; start < 2; start++) {
        // when
        skep.start();

        // then
        assertEquals(1, count(rest, "variables", "name", "v0"));
        assertEquals(1, count(rest, "variables", "name", "v299999"));
        RestApi.patiently(
            () -> rest.post("/v2/process-instances", "{\"processDefinitionId\":\"wait\"}"));
        skep.terminate();
        assertFalse(skep.log().contains("OutOf"), skep::log);
      }
    }
  }

  private static long count(RestApi rest, String entity, String field, String value) {
    String search = "{\"filter\":{\"%s\":\"%s\"}}".formatted(field, value);
    return RestApi.patiently(() -> rest.post("/v2/%s/search".formatted(entity), search))
        .at("/page/totalItems")
        .asLong();
  }

  private static void startSmall(ZeebeClient client, AtomicBoolean isOver, AtomicLong served) {
    // Not polling: it generates load until it is stopped.
    while (!isOver.get()) {
      try {
        client
            .newCreateInstanceCommand()
            .bpmnProcessId("small")
            .latestVersion()
            .requestTimeout(ThreeBrokers.PATIENCE)
            .send()
            .join();
        served.incrementAndGet();
      } catch (ClientStatusException e) {
        // The limit by latency may refuse anybody; the room for large requests must not.
        boolean isBackpressure =
            e.getStatusCode() == Status.Code.RESOURCE_EXHAUSTED
                && !e.getMessage().contains("bytes");
        if (!isBackpressure) throw e;
      }
      SkepProcess.pause(100);
    }
  }

  /// Waits for room, as a client does.
  private static Result patiently(Call call) {
    return RestApi.patiently(
        () -> {
          Result result = call.send();
          if (result.kind() == Kind.NO_ROOM) throw new RestApi.Outage(result.text());
          return result;
        });
  }

  private static void assertRefused(Limit limit, Result result) {
    assertEquals(Kind.INVALID, result.kind(), () -> limit + ": " + result);
    assertTrue(result.text().contains("at most " + limit.max()), () -> limit + ": " + result);
    // The parser stops at the level that is too deep.
    if (limit.what().startsWith("levels")) return;
    assertTrue(result.text().contains("are " + (limit.max() + 1)), () -> limit + ": " + result);
  }

  private static void assertTaken(Limit limit, Result result) {
    Kind expected = LimitCases.canBeValid(limit) ? Kind.DONE : Kind.INVALID;
    assertEquals(expected, result.kind(), () -> limit + ": " + result);
    assertFalse(result.text().contains(limit.what()), () -> limit + ": " + result);
  }

  private static void sendAtOnce(List<Call> calls, AtomicLong served) {
    long before = served.get();
    var results = new ArrayList<CompletableFuture<Result>>();
    for (int copy = 0; copy < COPIES_AT_ONCE; copy++)
      for (Call call : calls) results.add(CompletableFuture.supplyAsync(call::send, THREADS));
    for (var result : results)
      assertNotEquals(Kind.OTHER, result.join().kind(), () -> result.join().text());
    RestApi.patiently(
        () -> {
          if (served.get() == before) throw new RestApi.Outage("The other client is not served");
          return null;
        });
  }
}
