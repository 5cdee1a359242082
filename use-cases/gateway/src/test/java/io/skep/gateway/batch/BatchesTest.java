package io.skep.gateway.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchesTest {
  private static final Reply BEGUN = new Reply.Answered(new Answer.Done(7));
  private static final Reply FULL = new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "full", -1);

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();

  @Test
  void shouldNotSayThatABatchIsCanceledWhileNoBrokerIsKnown() {
    // given
    var membership = new FakeMembership(1, 0);
    var batches = new BatchesUseCase(fixture.gateway(membership), membership, fixture.time);

    // when
    var changed =
        batches.change(7, BatchStatus.CANCELED, List.of(), Caller.ANYBODY).toCompletableFuture();

    // then
    var failure = assertThrows(CompletionException.class, changed::join);
    var refused = assertInstanceOf(ReadingException.class, failure.getCause());
    assertTrue(refused.getMessage().contains("none is known"), refused.getMessage());
  }

  @Test
  void shouldOfferAPartitionItsPartAgainThatHadNoRoom() {
    // when
    var created = create(BEGUN, FULL, BEGUN);

    // then
    assertEquals(7, created.getNow(0L));
  }

  @Test
  void shouldNameABatchThatHasBegunInPartAndNotSayThatNothingWasRun() {
    // when
    var created = create(BEGUN, FULL, FULL, FULL);

    // then
    Reply.Refused refused = refusal(created);
    assertFalse(refused.reason().isCertainlyNotRun());
    assertTrue(refused.message().contains("'7'"), refused.message());
    assertTrue(refused.message().contains("partition 2"), refused.message());
  }

  @Test
  void shouldNotRepeatAPartThatMayHaveRun() {
    // when
    var created = create(BEGUN, new Reply.Refused(Reply.Reason.TIMEOUT, "late", -1), BEGUN);

    // then
    assertFalse(refusal(created).reason().isCertainlyNotRun());
  }

  @Test
  void shouldSayThatNothingWasRunIfTheFirstPartitionRefuses() {
    assertEquals(FULL, refusal(create(FULL)));
  }

  private static Reply.Refused refusal(CompletableFuture<Long> created) {
    var failure = assertThrows(CompletionException.class, () -> created.getNow(0L));
    return (Reply.Refused) ((ReadingException) failure.getCause()).reply();
  }

  /// Begins a batch on two partitions, which give these replies one after the other.
  private CompletableFuture<Long> create(Reply... replies) {
    var left = new ArrayDeque<>(List.of(replies));
    var gateway =
        new CommandGateway() {
          @Override
          public void send(
              PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
            listener.onReply(left.remove());
          }

          @Override
          public void giveUp() {}
        };
    var atOnce =
        new Scheduler() {
          @Override
          public void runBlocking(String name, Runnable task) {
            task.run();
          }

          @Override
          public Cancellable schedule(long delayMs, Runnable task) {
            task.run();
            return () -> {};
          }
        };
    List<BatchItem> items =
        Stream.of(Routing.key(1, 1), Routing.key(2, 1))
            .map(key -> new BatchItem(key, key))
            .toList();
    return new BatchesUseCase(gateway, new FakeMembership(1, 2), atOnce)
        .create(
            BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE), items, TenantScope.OFF, Caller.ANYBODY)
        .toCompletableFuture();
  }
}
