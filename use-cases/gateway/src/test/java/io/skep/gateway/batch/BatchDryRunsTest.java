package io.skep.gateway.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.Effect.Action;
import io.skep.domain.engine.operation.dryrun.Effect.Subject;
import io.skep.domain.engine.operation.dryrun.InstanceFate;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.BatchDryRuns.EffectCount;
import io.skep.port.in.BatchDryRuns.Refusal;
import io.skep.port.in.BatchDryRuns.Summary;
import io.skep.port.in.Batches;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BatchDryRunsTest {
  private static final BatchWork WORK =
      new BatchWork(BatchType.MIGRATE_PROCESS_INSTANCE, 9, List.of(), List.of());
  private static final Reply FULL = new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "full", -1);

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final List<Command> sent = new ArrayList<>();

  @Test
  void shouldCountWhatWouldHappenAndGroupRefusalsByReason() {
    // when
    Summary summary =
        tryOut(
                1_000,
                key ->
                    switch ((int) (key % 4)) {
                      case 0 -> tried(key, InstanceFate.COMPLETED, 0);
                      case 1 -> tried(key, InstanceFate.ACTIVE, 1);
                      default -> refused(key == 2 ? "gone" : "'%d' has no mapping".formatted(key));
                    })
            .getNow(null);

    // then
    Refusal most = summary.refusals().getFirst();
    assertEquals(
        new Summary(
            500,
            500,
            250,
            0,
            250,
            0,
            List.of(new EffectCount(Subject.ELEMENT, Action.MIGRATED, 500)),
            List.of(most, new Refusal(Rejection.Reason.INVALID_STATE, "gone", 1, List.of(2L))),
            List.of()),
        summary);
    assertEquals("'KEY' has no mapping", most.message());
    assertEquals(499, most.count());
    assertEquals(BatchDryRuns.MAX_NAMED, most.processInstanceKeys().size());
    assertEquals(
        new RestrictedCommand(new DryRun(WORK.changeOf(1)), List.of("red")), sent.getFirst());
  }

  @Test
  void shouldTakeAsManyItemsAsABatch() {
    var summary = tryOut(Batches.MAX_ITEMS, key -> tried(key, InstanceFate.ACTIVE, 0));
    assertEquals(Batches.MAX_ITEMS, summary.getNow(null).accepted());
  }

  @Test
  void shouldAskAgainAPartitionThatHadNoRoom() {
    // when
    var summary = tryOut(1, key -> sent.size() == 1 ? FULL : tried(key, InstanceFate.ACTIVE, 0));
    fixture.time.pass(1_000);

    // then
    assertEquals(1, summary.getNow(null).accepted());
  }

  @Test
  void shouldFailRatherThanLeaveInstancesOut() {
    // when
    var summary = tryOut(100, key -> key == 50 ? FULL : tried(key, InstanceFate.ACTIVE, 0));
    fixture.time.pass(1_000);

    // then
    var failure = assertThrows(CompletionException.class, () -> summary.getNow(null));
    assertEquals(FULL, ReadingException.replyOf(failure));
  }

  private CompletableFuture<Summary> tryOut(int count, LongFunction<Reply> replies) {
    CommandGateway gateway =
        (command, _, _, listener) -> {
          sent.add((Command) command);
          listener.onReply(
              replies.apply(((DryRun) ((Command) command).itself()).processInstanceKey()));
        };
    List<BatchItem> items =
        LongStream.rangeClosed(1, count).mapToObj(key -> new BatchItem(key, key)).toList();
    return new BatchDryRunsUseCase(
            gateway, fixture.time, _ -> CompletableFuture.completedFuture(List.of()))
        .tryOut(WORK, items, new TenantScope(true, List.of("red")))
        .toCompletableFuture();
  }

  private static Reply tried(long key, InstanceFate fate, int incidents) {
    var moved = new Effect(Subject.ELEMENT, Action.MIGRATED, key, key, "p", "p", "PROCESS", "", 0);
    return new Reply.Answered(new ChangeTried(key, fate, List.of(moved), 0, incidents, false));
  }

  private static Reply refused(String message) {
    return new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, message));
  }
}
