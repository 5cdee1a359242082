package io.skep.adapter.rest.camunda7;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.http.Problem;
import io.skep.port.in.JobActivation.Receiver;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TopicPollTest {
  private static final Reply BUSY = new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "busy", -1);

  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  private final List<String> canceled = new CopyOnWriteArrayList<>();
  private final List<PartitionRequest> sent = new CopyOnWriteArrayList<>();
  private final TopicPoll poll =
      new TopicPoll(
          (_, command, waitMs, receiver) -> {
            calls.add(new Call(command, waitMs, receiver));
            return () -> canceled.add(command.type() + " " + waitMs);
          },
          (command, _, _, _) -> sent.add(command),
          UnaryOperator.identity());

  private record Call(ActivateJobs command, long waitMs, Receiver receiver) {
    void answer(long key) {
      assertTrue(receiver.onJobs(List.of(job(key))));
      receiver.onDone();
    }
  }

  @Test
  void shouldAskEachTopicOnlyForTheRemainingJobs() throws Exception {
    // given
    var keys = collect(2, "a", "b", "c");

    // when
    calls.take().answer(1);
    Call second = calls.take();
    second.answer(2);

    // then
    assertEquals(List.of(1L, 2L), keys.join());
    assertEquals(1, second.command().maxJobs());
    assertTrue(calls.isEmpty());
  }

  @Test
  void shouldTakeOnlyTheFirstTopicThatEndsTheWait() throws Exception {
    // given
    var keys = collect(1, "a", "b");
    calls.take().receiver().onDone();
    calls.take().receiver().onDone();
    Call first = calls.take();
    Call second = calls.take();

    // when
    assertTrue(second.receiver().onJobs(List.of(job(2))));
    assertFalse(first.receiver().onJobs(List.of(job(1))));
    second.receiver().onDone();

    // then
    assertEquals(List.of(2L), keys.join());
    assertTrue(canceled.contains("a 5000"), canceled::toString);
  }

  @Test
  void shouldEndTheWaitWhenOneTopicEndsWithoutJobs() throws Exception {
    // given
    var keys = collect(1, "a", "b");
    calls.take().receiver().onDone();
    calls.take().receiver().onDone();
    Call first = calls.take();
    calls.take();

    // when its jobs are withheld, because the caller's permissions have changed
    first.receiver().onDone();

    // then the worker asks again, instead of waiting only for the other topic
    assertEquals(List.of(), keys.get(20, TimeUnit.SECONDS));
  }

  @Test
  void shouldReturnJobsWhoseWorkerHasDisconnected() throws Exception {
    // given
    var keys = collect(5, "a", "b");
    calls.take().answer(1);
    Call second = calls.take();

    // when
    poll.abandon();

    // then
    assertFalse(second.receiver().onJobs(List.of(job(2))));
    assertEquals(List.of(), keys.join());
    assertEquals(List.of(YieldJobs.of(List.of(job(1)))), sent);
  }

  @Test
  void shouldKeepItsJobsIfAnotherTopicFails() throws Exception {
    var keys = collect(5, "a", "b");

    calls.take().answer(1);
    calls.take().receiver().onFailure(BUSY);

    assertEquals(List.of(1L), keys.join());
  }

  @Test
  void shouldFailIfItHasNoJobs() throws Exception {
    var keys = collect(5, "a", "b");

    calls.take().receiver().onFailure(BUSY);

    Throwable failure = assertThrows(CompletionException.class, keys::join).getCause();
    assertEquals(503, assertInstanceOf(Problem.class, failure).status());
  }

  private CompletableFuture<List<Long>> collect(int maxJobs, String... types) {
    List<Topic> topics =
        Stream.of(types)
            .map(type -> new ActivateJobs(type, "w", 1, maxJobs, List.of(), List.of(), 1 << 20))
            .map(activation -> new Topic(activation, true, false, false, null))
            .toList();
    return CompletableFuture.supplyAsync(
        () ->
            poll.collect(topics, maxJobs, 5_000).stream()
                .flatMap(batch -> batch.jobs().stream())
                .map(ActivatedJob::key)
                .toList(),
        Thread::startVirtualThread);
  }

  private static ActivatedJob job(long key) {
    JsonObject none = JsonObject.empty();
    return new ActivatedJob(
        key,
        "a",
        1,
        "p",
        1,
        1,
        "e",
        1,
        none,
        "w",
        3,
        9,
        none,
        "t",
        JobKind.BPMN_ELEMENT,
        List.of(),
        null);
  }
}
