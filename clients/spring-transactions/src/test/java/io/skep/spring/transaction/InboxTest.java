package io.skep.spring.transaction;

import static io.skep.spring.FakeGateway.Response.OK;
import static io.skep.spring.FakeGateway.Response.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.spring.FakeGateway.Request;
import io.skep.spring.FakeGateway.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InboxTest extends OutboxFixture {
  private static final JobIdentity JOB = new JobIdentity(7, 5, "charge", List.of());

  private final Inbox inbox = new Inbox(outbox, transactions);
  private final AtomicInteger runs = new AtomicInteger();

  private Command charge() {
    addOrder("charged");
    return Command.completeJob(7, Map.of("n", runs.incrementAndGet()));
  }

  @Test
  void shouldRepeatStoredResultInsteadOfRunningAgain() throws Exception {
    // given
    inbox.handle(JOB, this::charge);

    // when it is delivered before and after the result is sent
    inbox.handle(JOB, this::charge);
    outbox.start();
    awaitIdle();
    inbox.handle(JOB, this::charge);

    // then
    assertEquals(1, count("orders"));
    assertEquals(List.of(1, 1), executedNumbers());
  }

  @Test
  void shouldRunOtherJobThatHasTheSameKey() throws Exception {
    // given
    inbox.handle(JOB, this::charge);

    // when
    inbox.handle(new JobIdentity(7, 5, "charge", List.of("skep-id:other")), this::charge);

    // then
    assertEquals(2, count("orders"));
  }

  @Test
  void shouldRunJobOfNewClusterThatHasTheSameKeys() throws Exception {
    // given
    outbox.start();
    answerInstanceWith(startedAt("2026-01-01T09:00:00.000Z"));
    inbox.handle(JOB, this::charge);
    awaitIdle();

    // when the new job is delivered twice
    answerInstanceWith(startedAt("2026-01-01T09:00:00.001Z"));
    inbox.handle(JOB, this::charge);
    awaitIdle();
    inbox.handle(JOB, this::charge);

    // then
    assertEquals(2, count("orders"));
    assertEquals(List.of(1, 2, 2), executedNumbers());
  }

  @Test
  void shouldNeitherRunNorRepeatWhileTheClusterCannotBeIdentified() throws Exception {
    // given
    outbox.start();
    answerInstanceWith(startedAt("2026-01-01T09:00:00.000Z"));
    inbox.handle(JOB, this::charge);
    awaitIdle();

    // when
    answerInstanceWith(problem(503, "no history"));
    inbox.handle(JOB, this::charge);

    // then
    assertEquals(1, count("orders"));
    assertEquals(List.of(1), executedNumbers());
  }

  @Test
  void shouldRunOnceIfTheFirstDeliveryCouldNotReadTheInstance() throws Exception {
    // given
    answerInstanceWith(problem(404, "not yet"));
    inbox.handle(JOB, this::charge);

    // when
    answerInstanceWith(startedAt("2026-01-01T09:00:00.000Z"));
    inbox.handle(JOB, this::charge);

    // then
    assertEquals(1, count("orders"));
  }

  private static Response startedAt(String time) {
    return new Response(200, "{\"startDate\":\"" + time + "\"}");
  }

  private void answerInstanceWith(Response instance) {
    gateway.handler = request -> request.path().equals("/v2/process-instances/5") ? instance : OK;
  }

  @Test
  void shouldCommitOnceForConcurrentDeliveries() throws Exception {
    // given
    var delivered = new CountDownLatch(4);
    Callable<Void> delivery =
        () -> {
          delivered.countDown();
          inbox.handle(
              JOB,
              () -> {
                delivered.await();
                return charge();
              });
          return null;
        };

    // when
    try (var threads = Executors.newFixedThreadPool(4)) {
      for (Future<Void> each :
          threads.invokeAll(IntStream.range(0, 4).mapToObj(_ -> delivery).toList())) each.get();
    }
    outbox.start();
    awaitIdle();

    // then
    assertEquals(1, runs.get());
    assertEquals(1, count("orders"));
    assertEquals(List.of(1), executedNumbers());
  }

  @Test
  void shouldRollBackEverythingIfWorkFails() throws Exception {
    // given
    Callable<Command> failing =
        () -> {
          outbox.send(numbered("a", 9));
          charge();
          throw new IOException("declined");
        };

    // when
    assertThrows(IOException.class, () -> inbox.handle(JOB, failing));

    // then
    assertEquals(0, count("orders") + count("skep_outbox") + count("skep_inbox"));
    inbox.handle(JOB, this::charge);
    assertEquals(1, count("orders"));
  }

  @Test
  void shouldSendResultAfterItsCommandsAndPastWaitingMessages() throws Exception {
    // given messages that only the job's completion gives a receiver
    gateway.handler =
        request ->
            request.path().endsWith("correlation") && !executedNumbers().contains(1)
                ? problem(404, "no subscription")
                : OK;
    commit(Command.correlate("paid", "a", Map.of("n", 4)).orderedBy(KEY, null));

    // when
    inbox.handle(
        JOB,
        () -> {
          outbox.send(Command.correlate("shipped", "b", Map.of("n", 4)));
          outbox.send(Command.setVariables(KEY, Map.of("n", 2), false));
          outbox.send(Command.setVariables(KEY, Map.of("n", 3), false));
          return charge();
        });
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(2, 3, 1, 4, 4), executedNumbers());
  }

  @Test
  void shouldSendRejectedResultAgainWhenJobReturns() throws Exception {
    // given
    gateway.handler = _ -> problem(409, "suspended");
    outbox.start();
    inbox.handle(JOB, this::charge);
    awaitIdle();
    assertEquals(1, outbox.rejectedCount());

    // when
    gateway.handler = _ -> OK;
    inbox.handle(JOB, this::charge);
    awaitIdle();

    // then
    assertEquals(List.of(1), executedNumbers());
    assertEquals(0, outbox.rejectedCount());
  }

  @Test
  void shouldRaiseIncidentForInvalidResultAndRunAgainAfterDiscard() throws Exception {
    // given
    gateway.handler = request -> request.path().endsWith("failure") ? OK : problem(400, "large");
    outbox.start();

    // when
    inbox.handle(JOB, this::charge);
    awaitIdle();

    // then
    Request failure = gateway.executed.getFirst();
    assertEquals("/v2/jobs/7/failure", failure.path());
    assertEquals(0, failure.json().required("retries").asInt());
    assertTrue(outbox.discard(outbox.rejected().getFirst().id()));
    inbox.handle(JOB, this::charge);
    assertEquals(2, runs.get());
  }
}
