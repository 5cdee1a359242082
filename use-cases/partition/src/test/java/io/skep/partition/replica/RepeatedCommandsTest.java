package io.skep.partition.replica;

import static io.skep.partition.replica.SimulatedPartition.complete;
import static io.skep.partition.replica.SimulatedPartition.createAwaiting;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.partition.log.Asker;
import io.skep.port.out.Reply.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Numbered commands that a gateway sends again, usually to a new leader.
class RepeatedCommandsTest {
  private final BrokerWorld world = new BrokerWorld(3, 1);

  private SimulatedPartition start() {
    var partition = new SimulatedPartition(world, 1, 0, 1, 2);
    partition.elect(0);
    partition.deploy(oneTask());
    return partition;
  }

  private static NumberedCommand numbered(Command command, long number) {
    return new NumberedCommand(command, 7, number);
  }

  @ParameterizedTest(name = "entries that outlive the leader: {0}")
  @ValueSource(ints = {0, 1})
  void shouldRunACommandOnceWhetherOrNotItsFirstAttemptWasCommitted(int kept) {
    // given
    SimulatedPartition partition = start();
    NumberedCommand command = numbered(SimulatedPartition.create("order"), 0);
    partition.submit(command);
    partition.crash(0, kept);
    partition.elect(1);

    // when
    var created = assertInstanceOf(Answer.InstanceCreated.class, partition.run(command));

    // then
    var instances = partition.jobs("work").stream().map(job -> job.processInstanceKey()).toList();
    assertEquals(List.of(created.processInstanceKey()), instances);
    partition.assertReplicasAgree();
  }

  @Test
  void shouldAnswerARepeatedCompletionAsTheFirstOne() {
    // given
    SimulatedPartition partition = start();
    partition.run(SimulatedPartition.create("order"));
    Command completion = complete(partition.jobs("work").getFirst());
    Answer first = partition.run(numbered(completion, 0));
    partition.elect(2);

    // then
    assertInstanceOf(Answer.Done.class, first);
    assertEquals(first, partition.run(numbered(completion, 0)));
    assertInstanceOf(Rejection.class, partition.run(numbered(completion, 1)));
  }

  @Test
  void shouldRepeatARejectionEvenIfTheCommandCouldRunNow() {
    // given
    SimulatedPartition partition = start();
    Answer first = partition.run(numbered(SimulatedPartition.create("later"), 0));
    partition.deploy(oneTask("later", "later-work"));

    // then
    assertInstanceOf(Rejection.class, first);
    assertEquals(first, partition.run(numbered(SimulatedPartition.create("later"), 0)));
    assertEquals(List.of(), partition.jobs("later-work"));
  }

  @Test
  void shouldKeepWaitingForAResultOnTheNewLeader() {
    // given
    SimulatedPartition partition = start();
    NumberedCommand command = numbered(createAwaiting("order"), 0);
    Asker first = partition.submit(command);
    partition.log.settle();
    partition.elect(1);
    assertEquals(Reason.INTERRUPTED, first.refusal());

    // when
    Asker second = partition.submit(command);
    partition.log.settle();
    var jobs = partition.jobs("work");
    assertFalse(second.isTold());
    partition.run(complete(jobs.getFirst()));

    // then
    assertEquals(1, jobs.size());
    assertInstanceOf(Answer.InstanceCompleted.class, second.answer());
    partition.elect(2);
    assertEquals(second.answer(), partition.run(command));
  }

  @Test
  void shouldNotRunACommandAgainWhoseAnswerWasLostInARestart() {
    // given
    SimulatedPartition partition = start();
    NumberedCommand command = numbered(SimulatedPartition.create("order"), 0);
    partition.run(command);
    var snapshot = partition.snapshot(1);
    long index = partition.member(1).appliedIndex();
    partition.crash(1, 0);
    partition.start(1, snapshot, index);
    partition.elect(1);

    // then
    assertEquals(new Answer.NumberRefused(), partition.run(command));
    assertEquals(1, partition.jobs("work").size());
    partition.assertReplicasAgree();
  }
}
