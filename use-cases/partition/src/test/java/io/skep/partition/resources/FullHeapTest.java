package io.skep.partition.resources;

import static io.skep.partition.replica.SimulatedPartition.complete;
import static io.skep.partition.replica.SimulatedPartition.create;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.partition.log.Asker;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a broker does while its state takes nearly all of its memory.
class FullHeapTest {
  private static final long TO_NOTICE_MS = HeapRoom.LOOKS * HeapRoom.INTERVAL_MS;

  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);
  private final FakeHeap heap = world.heaps.get(0);

  @BeforeEach
  void lead() {
    partition.elect(0);
    partition.deploy(oneTask());
    heap.room.start();
  }

  @Test
  void shouldBeginNothingNewAndSayWhy() {
    // when
    heap.usedMb = 900;
    world.time.pass(TO_NOTICE_MS);

    // then
    Asker asker = partition.submit(create("order"));
    assertEquals(Reason.RESOURCE_EXHAUSTED, asker.refusal());
    String message = assertInstanceOf(Refused.class, asker.reply()).message();
    assertEquals(
        "Expected at most 850 MB of a heap of 1000 MB to be in use, but there are 900: partition 1 creates no instances until memory is freed",
        message);
  }

  @Test
  void shouldRefuseDeployments() {
    // when
    heap.usedMb = 900;
    world.time.pass(TO_NOTICE_MS);

    // then
    Asker asker = partition.submit(partition.deployment(oneTask()));
    assertEquals(
        "Expected at most 850 MB of a heap of 1000 MB to be in use, but there are 900: partition 1 rejects deployments until memory is freed",
        assertInstanceOf(Refused.class, asker.reply()).message());
  }

  @Test
  void shouldLetGoOnWhatHasBegun() {
    // given
    partition.run(create("order"));

    // when
    heap.usedMb = 900;
    world.time.pass(TO_NOTICE_MS);

    // then
    ActivatedJob job = partition.jobs("work").getFirst();
    assertInstanceOf(Answer.Done.class, partition.run(complete(job)));
    assertInstanceOf(Answer.Done.class, partition.run(paid()));
    assertTrue(partition.replica(0).report().healthy());

    // when
    heap.usedMb = 740;
    world.time.pass(HeapRoom.INTERVAL_MS);

    // then
    assertInstanceOf(Answer.InstanceCreated.class, partition.run(create("order")));
  }

  @Test
  void shouldTakeNoMessagesWithNextToNothingLeft() {
    // given
    partition.run(create("order"));

    // when
    heap.usedMb = 950;
    world.time.pass(TO_NOTICE_MS);

    // then: what ends instances goes on
    Asker asker = partition.submit(paid());
    assertEquals(Reason.RESOURCE_EXHAUSTED, asker.refusal());
    assertEquals(
        "Expected at most 900 MB of a heap of 1000 MB to be in use, but there are 950: partition 1 rejects messages and signals until memory is freed",
        assertInstanceOf(Refused.class, asker.reply()).message());
    ActivatedJob job = partition.jobs("work").getFirst();
    assertInstanceOf(Answer.Done.class, partition.run(complete(job)));
  }

  private static PublishMessage paid() {
    return new PublishMessage(
        "paid", "order-1", 60_000, "", JsonObject.empty(), SimulatedPartition.TENANT);
  }
}
