package io.skep.spring.transaction;

import static io.skep.spring.FakeGateway.Response.OK;
import static io.skep.spring.FakeGateway.Response.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.spring.FakeGateway.Request;
import io.skep.spring.FakeGateway.Response;
import io.skep.spring.TestDatabase;
import io.skep.spring.client.SkepException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class OutboxTest extends OutboxFixture {

  @Test
  void shouldSendOnlyWhatHasCommitted() {
    // given
    outbox.start();
    var separate = new TransactionTemplate(transactions);
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

    // when
    transaction.executeWithoutResult(
        status -> {
          String outer = outbox.send(numbered("a", 1)).id();
          separate.executeWithoutResult(
              _ -> {
                assertFalse(outbox.isUncommitted(outer));
                outbox.send(numbered("b", 2));
              });
          assertTrue(outbox.isUncommitted(outer));
          status.setRollbackOnly();
        });
    awaitIdle();

    // then
    assertEquals(List.of(2), executedNumbers());
  }

  /// A row that is inserted at this point is not committed, unless the connection happens to return
  /// to auto-commit.
  @Test
  void shouldSendAtOnceFromCallbackAfterCommit() {
    // given
    var _ = new Inbox(outbox, transactions);
    var callback =
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            outbox.send(numbered("a", 1));
            var separate = new TransactionTemplate(transactions);
            separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            separate.executeWithoutResult(_ -> outbox.send(numbered("a", 2)));
          }
        };

    // when
    transaction.executeWithoutResult(
        _ -> TransactionSynchronizationManager.registerSynchronization(callback));

    // then
    assertEquals(List.of(1), executedNumbers());
    assertEquals(1, outbox.pendingCount());
  }

  @Test
  void shouldRepeatCommandForTaskUntilItsListenerHasFinished() {
    // given
    gateway.handler =
        _ ->
            gateway.received.size() < 3
                ? new Response(
                    409, "{\"status\":409,\"detail\":\"busy\",\"code\":\"TASK_LISTENER_RUNNING\"}")
                : OK;
    outbox.start();

    // when
    commit(Command.completeTask(1, Map.of("n", 1)));
    awaitIdle();

    // then
    assertEquals(List.of(1), executedNumbers());
  }

  @Test
  void shouldKeepTheStartOfAPausedProcessPendingAndSendOtherCommands() {
    // given
    var paused =
        new Response(
            409,
            "{\"status\":409,\"detail\":\"paused\",\"code\":\"PROCESS_PAUSED\",\"title\":\"INVALID_STATE\"}");
    gateway.handler = request -> request.body().contains("order") ? paused : OK;
    commit(Command.start("order", Map.of("n", 1)));
    commit(numbered("a", 2));

    // when
    outbox.start();
    AWAIT.until("repeats", () -> gateway.received.size() > 3 && executedNumbers().contains(2));

    // then
    assertEquals(List.of(), outbox.rejected());
    assertEquals(1, outbox.pendingCount());
    gateway.handler = _ -> OK;
    awaitIdle();
    assertEquals(List.of(2, 1), executedNumbers());
  }

  @Test
  void shouldSendAtOnceWithoutTransaction() {
    // given
    gateway.handler = _ -> new Response(200, "{\"processInstanceKey\":\"" + KEY + "\"}");
    gateway.loses = _ -> gateway.received.size() == 1;

    // when
    Receipt receipt = outbox.send(Command.start("order", Map.of()));

    // then
    assertEquals(KEY, receipt.id());
    assertEquals(1, gateway.executed.size());
    assertEquals(0, count("skep_outbox"));
    gateway.handler = _ -> problem(404, "no such process");
    var failure =
        assertThrows(SkepException.class, () -> outbox.send(Command.start("other", Map.of())));
    assertEquals("no such process", failure.getMessage());
  }

  @Test
  void shouldRefuseTransactionOfAnotherDatabase() {
    // given
    var other = new TransactionTemplate(new JdbcTransactionManager(TestDatabase.create()));

    // when
    var failure =
        assertThrows(
            IllegalStateException.class,
            () ->
                other.executeWithoutResult(
                    _ -> {
                      addOrder("binds a connection of the outbox's database to the thread");
                      outbox.send(numbered("a", 1));
                    }));

    // then
    assertTrue(failure.getMessage().contains("does not include it"));
    assertEquals(0, count("skep_outbox"));
  }

  @Test
  @Tag("slow")
  void shouldKeepOrderWithReplicasAndLostResponses() {
    // given
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new SplittableRandom(seed);
    gateway.handler = _ -> random.nextInt(10) == 0 ? problem(503, "no leader") : OK;
    gateway.loses = _ -> random.nextInt(10) == 0;
    List.of(outbox, replica(Duration.ofHours(1)), replica(Duration.ofHours(1)))
        .forEach(Outbox::start);

    // when
    for (int n = 0; n < 40; n++) commit(numbered("key" + n % 4, n));
    awaitIdle();

    // then
    for (int key = 0; key < 4; key++) {
      int rest = key;
      assertEquals(
          IntStream.range(0, 40).filter(n -> n % 4 == rest).boxed().toList(),
          executedNumbers().stream().filter(n -> n % 4 == rest).toList(),
          "repeat with -Dseed=" + seed);
    }
  }

  @Test
  void shouldRepeatCommandOfReplicaThatDiedWhileSending() {
    // given
    commit(numbered("a", 1));
    commit(numbered("a", 2));
    Row claimed = outbox.tables.claim(outbox.tables.due(10).getFirst(), 3_600_000);
    outbox.requests.send(claimed.command(), claimed.idempotencyKey());
    assertEquals(List.of(), outbox.tables.due(10));

    // when
    ahead = Duration.ofHours(2);
    replica(Duration.ofHours(1)).start();
    awaitIdle();

    // then
    assertEquals(List.of(1, 2), executedNumbers());
    assertFalse(outbox.tables.reject(claimed, Row.Status.REJECTED, true, "from a stale sender"));
  }

  @Test
  void shouldKeepRejectedCommandAndSendTheNext() {
    // given
    gateway.handler = request -> request.body().contains("\"n\":1") ? problem(400, "bad") : OK;
    String id = commit(numbered("a", 1));
    commit(numbered("a", 2));

    // when
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(2), executedNumbers());
    assertEquals("400: bad", outbox.rejected().getFirst().reason());
    AWAIT.until("the event", () -> events.size() == 1 && events.getFirst().id().equals(id));
    gateway.handler = _ -> OK;
    assertTrue(outbox.retry(id));
    awaitIdle();
    assertEquals(List.of(2, 1), executedNumbers());
    assertFalse(outbox.discard(id));
  }

  @Test
  void shouldKeepKeyAfterRejectionThatSkepDoesNotStore() {
    // given
    List<Response> responses = List.of(new Response(404, "<html>proxy"), problem(403, "no"), OK);
    gateway.handler = _ -> responses.get(gateway.received.size() - 1);
    String id = commit(numbered("a", 1));

    // when
    outbox.start();
    awaitIdle();
    assertTrue(outbox.retry(id));
    awaitIdle();

    // then
    assertEquals(3, gateway.received.size());
    assertEquals(1, gateway.received.stream().map(Request::key).distinct().count());
  }

  @Test
  void shouldHoldLaterCommandsWhileMessageWaitsForReceiver() {
    // given
    gateway.handler = _ -> gateway.received.size() < 3 ? problem(404, "no subscription") : OK;
    commit(Command.correlate("paid", "a", Map.of("n", 1)));
    commit(Command.setVariables(KEY, Map.of("n", 2), false).orderedBy(null, "a"));
    commit(Command.setVariables(KEY, Map.of("n", 3), false));

    // when
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(1, 2, 3), executedNumbers());
  }

  @Test
  void shouldRejectMessageThatFindsNoReceiverInTime() {
    // given
    gateway.handler = _ -> problem(404, "no subscription");
    commit(Command.correlate("paid", "a", Map.of()));

    // when
    replica(Duration.ofMillis(100)).start();
    awaitIdle();

    // then
    assertEquals(3, gateway.received.size());
    assertEquals(1, outbox.rejectedCount());
  }

  @Test
  void shouldNotRepeatCommandWhoseKeyHasExpired() {
    // given
    String id = commit(numbered("a", 1));
    outbox.tables.claim(outbox.tables.due(1).getFirst(), 1);
    commit(numbered("b", 2));

    // when
    ahead = Duration.ofHours(24);
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(2), executedNumbers());
    assertTrue(outbox.rejected().getFirst().isInDoubt());
    jdbc.update("update skep_outbox set status = 'PENDING' where command_id = ?", id);
    awaitIdle();
    assertEquals(List.of(2, 1), executedNumbers());
  }

  @Test
  void shouldSendAfterLongOutageIfNoAttemptCanHaveRun() {
    // given
    gateway.handler = _ -> problem(401, "bad password");
    commit(numbered("a", 1));
    outbox.start();
    AWAIT.until("an attempt", () -> !gateway.received.isEmpty());
    outbox.stop();

    // when
    ahead = Duration.ofDays(3);
    assertTrue(outbox.oldestPendingAgeMs() >= ahead.toMillis());
    gateway.handler = _ -> OK;
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(1), executedNumbers());
  }

  @Test
  void shouldDeleteOnlySentCommands() {
    // given
    gateway.handler = request -> request.body().contains("\"n\":1") ? problem(400, "bad") : OK;
    String rejected = commit(numbered("a", 1));
    commit(numbered("a", 2).once("two"));
    outbox.start();
    awaitIdle();
    outbox.stop();

    // when
    ahead = Duration.ofDays(8);
    outbox.start();

    // then
    AWAIT.until("the cleanup", () -> count("skep_outbox") == 1);
    assertEquals(0, count("skep_inbox"));
    assertTrue(outbox.discard(rejected));
    assertEquals(0, count("skep_outbox"));
  }

  @Test
  void shouldCommitCommandOnceUnlessItIsRejected() {
    // given
    gateway.handler = _ -> problem(409, "denied");
    Command completion = Command.completeTask(7, Map.of()).once("task 7");
    commit(completion);

    // when
    assertThrows(DuplicateKeyException.class, () -> commit(completion));
    outbox.start();
    awaitIdle();

    // then
    commit(completion);
    assertEquals(2, count("skep_outbox"));
  }

  @Test
  void shouldStoreVariablesExactlyAndMarkStartWithItsId() {
    // given
    var variables = Map.of("price", new BigDecimal("12345678901234567890.10"), "text", "ü\0'😀");

    // when
    String id = commit(Command.start("order", variables).with("businessId", "o-1"));

    // then
    assertNotNull(outbox.pendingStart(id));
    assertEquals(id, outbox.pendingStarts("o-1").getFirst().instanceId());
    outbox.start();
    awaitIdle();
    assertNull(outbox.pendingStart(id));
    Request sent = gateway.executed.getFirst();
    assertTrue(sent.body().contains("12345678901234567890.10"));
    assertEquals("ü\0'😀", sent.json().at("/variables/text").asText());
    assertEquals("skep-id:" + id, sent.json().at("/tags/0").asText());
  }

  @Test
  void shouldRejectBadCommandsBeforeStoringThem() {
    assertThrows(IllegalArgumentException.class, () -> Command.of("GET", "/v2/topology"));
    assertThrows(IllegalArgumentException.class, () -> Command.of("POST", "/v2/a b"));
    assertThrows(IllegalArgumentException.class, () -> Command.cancel(""));
    assertThrows(IllegalArgumentException.class, () -> Command.cancel("x".repeat(257)));
    assertThrows(
        IllegalArgumentException.class, () -> Command.signal("s", Map.of("x", new Object())));
  }
}
