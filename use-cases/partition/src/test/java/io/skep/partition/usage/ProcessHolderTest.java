package io.skep.partition.usage;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.json.JsonObject;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A leader holds the process that has filled its heap, and refuses as little else as it can.
class ProcessHolderTest {
  private static final int SHORT_MB = 860;

  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);
  private long definitionKey;
  private long instanceKey;

  @BeforeEach
  void holdALoop() {
    partition.elect(0);
    partition.deploy(oneTask());
    partition.deploy(
        ModelBuilder.process("loop").start("start").each(Each.times(1_200)).task("item"));
    var created =
        assertInstanceOf(
            Answer.InstanceCreated.class, partition.run(SimulatedPartition.create("loop")));
    definitionKey = created.processDefinitionKey();
    instanceKey = created.processInstanceKey();
    world.heaps.get(0).room.start();
    use(SHORT_MB, 4);
  }

  /// Lets the first broker use so much of its heap for some seconds.
  private void use(int megabytes, int seconds) {
    world.heaps.get(0).usedMb = megabytes;
    for (int i = 0; i < seconds; i++) {
      world.time.pass(1_000);
      partition.replica(0).clockChecked();
      partition.replica(1).clockChecked();
      partition.log.settle();
    }
  }

  private void assertRefused(Command command, String because) {
    Reply reply = partition.submit(command).reply();
    var refused = assertInstanceOf(Reply.Refused.class, reply, reply::toString);
    assertEquals(Reply.Reason.RESOURCE_EXHAUSTED, refused.reason());
    assertTrue(refused.message().contains(because), refused::message);
  }

  private void assertStarts(String processId) {
    assertInstanceOf(
        Answer.InstanceCreated.class, partition.run(SimulatedPartition.create(processId)));
  }

  @Test
  void shouldRefuseTheHeldProcessByIdAndByKeyAndNameItInTheLog() {
    String because = "to start process 'loop', but partition 1 holds it";
    assertRefused(SimulatedPartition.create("loop"), because);
    assertRefused(
        new CreateProcessInstance("", -1, definitionKey, JsonObject.empty(), null, TENANT),
        because);
    assertEquals(
        1,
        world.errors.stream()
            .filter(line -> line.contains("holds process 'loop' at 1201 active elements"))
            .count());
  }

  @Test
  void shouldAdmitOtherProcessesUntilTheHeapIsFull() {
    assertStarts("order");
    assertRefused(partition.deployment(oneTask()), "rejects deployments");

    use(890, 4);

    assertRefused(SimulatedPartition.create("order"), "creates no instances");
  }

  @Test
  void shouldRefuseAllThatAddsStateButAcceptCompletionsAndCancellations() {
    use(950, 4);

    assertRefused(
        new CorrelateAtOnce("paid", "key", JsonObject.empty(), TENANT), "rejects messages");
    assertRefused(new CreateClusterVariable("limit", new byte[] {'1'}, ""), "stores nothing new");
    ActivatedJob job = partition.jobs("item").getFirst();
    assertInstanceOf(Answer.Done.class, partition.run(SimulatedPartition.complete(job)));
    assertInstanceOf(Answer.Done.class, partition.run(new CancelProcessInstance(instanceKey)));
  }

  @Test
  void shouldReleaseTheProcessWhenThereIsRoom() {
    use(300, 2);

    assertStarts("loop");
    partition.assertReplicasAgree();
  }

  @Test
  void shouldKeepTheHoldUntilANewLeaderHasMeasuredItsHeap() {
    // when
    partition.elect(1);
    use(SHORT_MB, 5);

    // then
    assertRefused(SimulatedPartition.create("loop"), "holds it");

    // when
    use(SHORT_MB, 7);

    // then
    assertStarts("loop");
  }
}
