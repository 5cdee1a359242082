package io.skep.partition.replica;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.create;
import static io.skep.partition.replica.SimulatedPartition.createAwaiting;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.json.JsonObject;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.leader.MailSender;
import io.skep.partition.log.Asker;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How much waits on a partition, and that whoever brings more is told so.
class PartitionBoundsTest {
  private static final int AT_A_TIME = 500;

  @Test
  void shouldNameTheInstanceWhoseResultDoesNotComeInTime() {
    // given
    var world = new BrokerWorld(1, 1);
    var partition = SimulatedPartition.alone(world);
    partition.deploy(oneTask());
    Asker asker = partition.submit(createAwaiting("order"));
    asker.leftMs = Reply.RESULT_GRACE_MS + 1;
    partition.log.settle();
    world.time.pass(1_000);
    assertFalse(asker.isTold());

    // when
    asker.leftMs--;
    world.time.pass(100);

    // then
    assertEquals(Reason.TIMEOUT, asker.refusal());
    String message = assertInstanceOf(Refused.class, asker.reply()).message();
    long key = Long.parseLong(message.replaceAll("\\D", ""));
    assertTrue(message.contains("has not ended"), message);
    Asker canceller = partition.submit(new CancelProcessInstance(key));
    partition.log.settle();
    assertInstanceOf(Answer.Done.class, canceller.answer());
    assertEquals(1, asker.timesTold());
  }

  @Test
  void shouldRefuseToAwaitResultsWhenManyAre() {
    // given
    var world = new BrokerWorld(1, 1);
    var partition = SimulatedPartition.alone(world);
    partition.deploy(oneTask());
    List<Asker> askers = awaitResults(partition, DeferredRequests.FULL);

    // when
    Asker refused = partition.submit(createAwaiting("order"));
    Asker atElement = partition.submit(createAwaiting("order").with(List.of("work"), null));
    Asker notAwaited = partition.submit(create("order"));
    partition.log.settle();

    // then
    assertEquals(Reason.RESOURCE_EXHAUSTED, refused.refusal());
    assertEquals(Reason.RESOURCE_EXHAUSTED, atElement.refusal());
    String message = assertInstanceOf(Refused.class, refused.reply()).message();
    assertTrue(message.contains("10000") && message.contains("partition 1"), message);
    assertInstanceOf(Answer.InstanceCreated.class, notAwaited.answer());
    askers.forEach(asker -> assertFalse(asker.isTold()));

    // when: one of those who wait has given up, which is looked for once a second
    askers.getFirst().gone = true;
    world.time.pass(1_000);
    Asker taken = partition.submit(createAwaiting("order"));
    Asker tooMany = partition.submit(createAwaiting("order"));
    partition.log.settle();

    // then
    assertFalse(taken.isTold());
    assertFalse(tooMany.isTold(), "what is under way is not counted yet");
    assertEquals(Reason.RESOURCE_EXHAUSTED, partition.submit(createAwaiting("order")).refusal());
  }

  private static List<Asker> awaitResults(SimulatedPartition partition, int count) {
    var askers = new ArrayList<Asker>();
    while (askers.size() < count) {
      for (int i = 0; i < AT_A_TIME; i++) askers.add(partition.submit(createAwaiting("order")));
      partition.log.settle();
    }
    return askers;
  }

  @Test
  @Tag("slow")
  void shouldTakeNoNewWorkWhileManyMessagesWaitForAnotherPartition() {
    // given
    var world = new BrokerWorld(1, 2);
    var partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
    world.membership.lead(2, 0);
    var signal = new BroadcastSignal("s", JsonObject.empty(), TENANT);
    for (int i = 0; i < MailSender.FULL; i += AT_A_TIME) {
      for (int k = 0; k < AT_A_TIME; k++) partition.submit(signal);
      partition.log.settle();
    }

    // when
    Asker refused = partition.submit(signal);
    Asker conditional = partition.submit(new EvaluateConditional(JsonObject.empty(), 0, TENANT));
    Asker ofABroker = partition.submit(new ReceiveMessages(2, 1, List.of()));
    Asker deployed =
        partition.submit(partition.deployment(ModelBuilder.process("p").start("start").end("end")));
    partition.log.settle();

    // then
    assertEquals(Reason.RESOURCE_EXHAUSTED, refused.refusal());
    assertEquals(Reason.RESOURCE_EXHAUSTED, conditional.refusal());
    String message = assertInstanceOf(Refused.class, refused.reply()).message();
    assertTrue(message.contains("20000") && message.contains("for partition 2"), message);
    assertTrue(ofABroker.isTold());
    assertFalse(deployed.isTold(), "it waits for the other partition");

    // when: that takes some
    world.sent.sent.getFirst().answer(new Answer.MessagesReceived(64));
    partition.log.settle();
    Asker taken = partition.submit(signal);
    partition.log.settle();

    // then
    assertFalse(taken.isTold(), "it is accepted, and waits for the other partition");
  }
}
