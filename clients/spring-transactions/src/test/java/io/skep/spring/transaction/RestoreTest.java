package io.skep.spring.transaction;

import static io.skep.spring.FakeGateway.Response.OK;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.spring.FakeGateway.Response;
import io.skep.spring.client.SkepClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The inbox after Skep was restored to a time before some of its jobs existed.
class RestoreTest extends OutboxFixture {
  private static final long INSTANCE = Long.parseLong(KEY);
  private static final long RESTORED = INSTANCE + (1L << 40);

  private final Inbox inbox = new Inbox(outbox, transactions);
  private final List<Long> history = new CopyOnWriteArrayList<>();
  private volatile String gaps = "";
  private volatile int startSecond;
  private int runs;

  @BeforeEach
  void answerFromHistory() {
    gateway.handler =
        request ->
            switch (request.path()) {
              case "/v2/jobs/search" -> page();
              case "/v2/history/status" ->
                  new Response(
                      200, "{\"partitions\":[{\"partitionId\":1,\"gaps\":[" + gaps + "]}]}");
              case "/v2/process-instances/" + KEY ->
                  new Response(
                      200, "{\"startDate\":\"2026-01-01T09:00:0" + startSecond + ".000Z\"}");
              default -> OK;
            };
    outbox.start();
  }

  private Response page() {
    String items =
        history.stream().map(key -> "{\"jobKey\":\"" + key + "\"}").collect(joining(","));
    return new Response(200, "{\"items\":[" + items + "]}");
  }

  /// Delivers a job, and returns the number of the run whose result Skep gets for it.
  private int deliver(long key, int amount) throws Exception {
    history.add(key);
    Map<String, ?> job =
        Map.of(
            "jobKey",
            "" + key,
            "processInstanceKey",
            KEY,
            "type",
            "charge",
            "elementId",
            "charge",
            "variables",
            Map.of("amount", amount));
    inbox.handle(
        JobIdentity.of(SkepClient.json().valueToTree(job)),
        () -> Command.completeJob(key, Map.of("n", ++runs)));
    awaitIdle();
    assertEquals("/v2/jobs/" + key + "/completion", gateway.executed.getLast().path());
    return executedNumbers().getLast();
  }

  @Test
  void shouldGiveEachLostPassOfALoopItsResultOnce() throws Exception {
    // given three passes, of which the restore keeps the first
    for (int pass = 1; pass <= 3; pass++) assertEquals(pass, deliver(INSTANCE + pass, 10));
    history.retainAll(List.of(INSTANCE + 1));

    // then
    assertEquals(2, deliver(RESTORED + 1, 10));
    assertEquals(3, deliver(RESTORED + 2, 10));
    assertEquals(3, runs);
    assertEquals(4, deliver(RESTORED + 3, 10));
  }

  @Test
  void shouldRunAJobWithOtherVariables() throws Exception {
    deliver(INSTANCE + 1, 10);
    history.clear();

    assertEquals(2, deliver(RESTORED, 20));
  }

  @Test
  void shouldRunAJobIfTheHistoryHasAGap() throws Exception {
    deliver(INSTANCE + 1, 10);
    history.clear();
    gaps = "{\"to\":\"2026-01-02T00:00:00.000Z\"}";

    assertEquals(2, deliver(RESTORED, 10));
  }

  @Test
  void shouldRunAJobWithTheKeysAndVariablesOfTheClusterBeforeLast() throws Exception {
    for (int cluster = 1; cluster <= 3; cluster++) {
      startSecond = cluster;
      assertEquals(cluster, deliver(INSTANCE + 1, cluster == 2 ? 20 : 10));
    }
  }

  @Test
  void shouldMatchTheEntryOfAnEarlierRelease() throws Exception {
    outbox.tables.insert("c", Command.completeJob(INSTANCE + 1, Map.of("n", 7)), null);
    outbox.tables.insertEntry(
        Tables.entryIdOf("job " + (INSTANCE + 1) + " " + KEY + " charge "), "c", 0);

    assertEquals(7, deliver(INSTANCE + 1, 10));
    assertEquals(0, runs);
  }
}
