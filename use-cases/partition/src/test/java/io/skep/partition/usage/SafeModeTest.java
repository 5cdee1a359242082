package io.skep.partition.usage;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.complete;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.EndSafeMode;
import io.skep.domain.engine.process.queue.QueueCommand.EnterSafeMode;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.json.JsonObject;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SafeModeTest {
  private final BrokerWorld world = new BrokerWorld(3, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1, 2);

  @BeforeEach
  void deploy() {
    elect(0);
    partition.deploy(ModelBuilder.process("order").start("start").task("first").task("second"));
  }

  private void elect(int nodeId) {
    partition.elect(nodeId);
    partition.log.settle();
  }

  private void electInSafeMode(int nodeId) {
    partition.replica(nodeId).safeMode().request(0);
    elect(nodeId);
  }

  private long start() {
    return assertInstanceOf(
            Answer.InstanceCreated.class, partition.run(SimulatedPartition.create("order")))
        .processInstanceKey();
  }

  private boolean isSafeMode() {
    return Holds.of(partition.state(0)).isSafeMode();
  }

  @Test
  void shouldAcceptAPauseThatOutlastsSafeMode() {
    // given
    start();
    electInSafeMode(1);
    var pause = new SetProcessPaused(new ProcessName(TENANT, "order"), true);

    // when
    assertInstanceOf(Answer.Done.class, partition.run(pause));
    partition.run(new EndSafeMode());

    // then
    assertEquals(List.of(), partition.jobs("first"));
    assertTrue(pause.kind().endsWork(), "exempt from backpressure");
    partition.assertReplicasAgree();
  }

  @Test
  void shouldRefuseWhatAddsStateAlsoUnderLaterLeaders() {
    // when
    electInSafeMode(1);
    elect(2);
    partition.run(new HoldProcesses(List.of()));

    // then
    var message = new PublishMessage("paid", "1", 1_000, "", JsonObject.empty(), TENANT);
    for (var command :
        List.of(SimulatedPartition.create("order"), message, partition.deployment(oneTask()))) {
      var refused = assertInstanceOf(Reply.Refused.class, partition.submit(command).reply());
      assertEquals(Reply.Reason.RESOURCE_EXHAUSTED, refused.reason());
      assertTrue(refused.message().contains("safe mode"), refused::message);
    }
    assertTrue(partition.replica(2).load().isSafeMode());
    partition.assertReplicasAgree();
  }

  @Test
  void shouldServeWorkersAndCancellationsAndContinueAfterTheEnd() {
    // given
    long canceled = start();
    start();
    electInSafeMode(1);

    // when
    assertInstanceOf(Answer.Done.class, partition.run(new CancelProcessInstance(canceled, "")));
    var jobs = partition.jobs("first");
    assertInstanceOf(Answer.Done.class, partition.run(complete(jobs.getFirst())));

    // then
    assertEquals(1, jobs.size());
    assertEquals(List.of(), partition.jobs("second"));

    // when
    partition.run(new EndSafeMode());

    // then
    assertEquals(1, partition.jobs("second").size());
    assertFalse(partition.replica(1).load().isSafeMode());
    start();
  }

  @Test
  void shouldEnterSafeModeBeforeAnOverdueTimerFires() {
    // given
    partition.deploy(
        ModelBuilder.process("wait")
            .start("start")
            .waitFor("timer", Events.after("PT10S"))
            .task("late"));
    partition.run(SimulatedPartition.create("wait"));
    partition.stepDown();
    world.time.pass(60_000);

    // when
    electInSafeMode(1);
    world.time.pass(5_000);
    partition.log.settle();

    // then
    assertEquals(List.of(), partition.jobs("late"));

    // when
    partition.run(new EndSafeMode());
    world.time.pass(1);
    partition.log.settle();

    // then
    assertEquals(1, partition.jobs("late").size());
  }

  @Test
  void shouldIgnoreTheRequestOfABrokerThatWasDownAtTheEnd() {
    // given
    partition.crash(2, 0);
    partition.run(new EndSafeMode());

    // when
    partition.start(2, null, 0);
    electInSafeMode(2);
    partition.run(new EnterSafeMode(0));

    // then
    assertFalse(isSafeMode());
    assertFalse(partition.replica(2).load().isSafeMode());
  }

  @Test
  void shouldEnterSafeModeAgainForExitsAfterTheEnd() {
    partition.run(new EndSafeMode());
    partition.replica(1).safeMode().request(Holds.of(partition.state(1)).safeModeEndedAtMs());

    elect(1);

    assertTrue(isSafeMode());
  }

  @Test
  void shouldRefuseToEndAConfiguredSafeMode() {
    partition.replica(1).safeMode().request(SafeMode.CONFIGURED);
    elect(1);

    var rejection = assertInstanceOf(Rejection.class, partition.run(new EndSafeMode()));

    assertTrue(rejection.message().contains("skep.broker.safeMode"), rejection::message);
    assertTrue(isSafeMode());
  }
}
