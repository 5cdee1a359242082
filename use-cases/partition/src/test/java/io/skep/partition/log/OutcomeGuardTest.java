package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.expression.FakeExpression;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Log entries that do something else than where they were proposed.
class OutcomeGuardTest {
  private final BrokerWorld world = new BrokerWorld(3, 1);

  /// What an expression gives here and now, as if it depended on the JVM.
  private Object surroundings = "as ever";

  private ModelBuilder dependent() {
    return ModelBuilder.process("order")
        .start("start")
        .pass("evaluate")
        .outputs(FakeExpression.mapping("found", _ -> surroundings))
        .task("work")
        .end("end");
  }

  private SimulatedPartition partition(int... nodeIds) {
    var partition = new SimulatedPartition(world, 1, nodeIds);
    partition.elect(0);
    partition.deploy(dependent());
    return partition;
  }

  @Test
  void shouldStopAReplicaOnWhichAnEntryHasADifferentOutcome() {
    // given
    var partition = partition(0, 1);
    partition.submit(SimulatedPartition.create("order"));
    partition.log.commit();
    partition.member(0).applyAll();
    surroundings = "another";
    long different = partition.log.committedIndex();

    // when
    partition.member(1).applyAll();
    partition.submit(SimulatedPartition.create("order"));
    var stopped = assertThrows(IllegalStateException.class, partition.log::settle);

    // then
    assertTrue(
        stopped.getMessage().contains("log entry " + different + " of partition 1"),
        stopped::getMessage);
    assertTrue(stopped.getMessage().contains(OutcomeGuard.KEY), stopped::getMessage);
  }

  @Test
  void shouldStopAReplayAtTheDifferingEntryIfEntriesAreWrittenAfterApplying() {
    // given
    var partition = partition(0);
    partition.log.writtenAfterApplying = true;
    partition.run(SimulatedPartition.create("order"));
    long different = partition.log.committedIndex();
    surroundings = "another";

    // when
    partition.start(1, null, 0);
    var stopped = assertThrows(IllegalStateException.class, partition.member(1)::applyAll);

    // then
    assertEquals(different, partition.member(1).appliedIndex());
    assertTrue(stopped.getMessage().contains("log entry " + different + " "), stopped::getMessage);
  }

  @Test
  void shouldContinueAndStoreChangedOutcomesIfTheOperatorAcceptsThem() {
    // given
    var partition = partition(0);
    partition.log.writtenAfterApplying = true;
    for (int i = 0; i < 5; i++) partition.run(SimulatedPartition.create("order"));
    surroundings = "another";
    world.acceptChangedOutcomes = true;

    // when
    partition.start(1, null, 0);
    assertDoesNotThrow(partition.member(1)::applyAll);

    // then
    assertEquals(3, world.errors.size(), "told for the first, the second and the fourth");
    world.acceptChangedOutcomes = false;
    partition.start(2, partition.snapshot(1), partition.member(1).appliedIndex());
    assertDoesNotThrow(partition.member(2)::applyAll);
  }

  @Test
  void shouldRequestACheckpointAfterAcceptingAChangedOutcome() {
    // given
    world.acceptChangedOutcomes = true;
    var environment = world.environment(0);
    var guard = new OutcomeGuard(1, environment.settings(), environment.log());
    var there = new OutcomeChecks();
    there.applied(7);
    var here = new OutcomeChecks();
    here.add(List.of(), 1);
    here.applied(7);

    // when
    guard.check(there.take(), here);

    // then
    assertTrue(guard.wantsCheckpoint());
    guard.checkpoint();
    assertFalse(guard.wantsCheckpoint());
  }

  @Test
  void shouldFindNoDifferenceInTheSameEnvironment() {
    // given
    var partition = partition(0, 1, 2);
    for (int i = 0; i < 100; i++) partition.submit(SimulatedPartition.create("order"));
    partition.log.settle();

    // when
    partition.elect(2);
    for (int i = 0; i < 100; i++) partition.submit(SimulatedPartition.create("order"));

    // then
    partition.assertReplicasAgree();
    partition.start(3, null, 0);
    assertDoesNotThrow(partition.member(3)::applyAll);
  }
}
