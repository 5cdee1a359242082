package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.RecoveryPlan.Reach;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryPlanTest {
  private static final long NOW_MS = 1_800_000_000_000L;

  private static ClusterLayout layout(int brokers, int partitions, int replicas) {
    return ClusterLayout.first(
        brokers, PartitionDistribution.roundRobin(brokers, partitions, replicas));
  }

  /// With the same end in all logs that it holds.
  private static Survivor survivor(int nodeId, ClusterLayout layout, long term, long index) {
    var logs =
        layout.heldBy(nodeId).stream()
            .map(
                each ->
                    new SurvivingLog(
                        each.partitionId(), each.base(), term, index, term, NOW_MS - 1, false))
            .toList();
    return new Survivor(nodeId, layout, null, List.of(), logs);
  }

  private static RecoveryPlan plan(Survivor... survivors) {
    return RecoveryPlan.of(RecoveryOrder.after(List.of(survivors), NOW_MS), List.of(survivors));
  }

  private static ClusterLayout changing(
      ClusterLayout from, ChangeRequest request, Operation until) {
    ClusterLayout layout = from.begin(ChangePlan.steps(from, request), 0);
    while (layout.step().operation() != until) layout = layout.advance(0, 0);
    return layout;
  }

  @Test
  void shouldContinueFromTheLogWithTheLatestTermAndThenTheMostEntries() {
    ClusterLayout before = layout(7, 1, 7);

    RecoveryPlan plan =
        plan(survivor(0, before, 2, 90), survivor(1, before, 3, 50), survivor(2, before, 3, 49));

    assertEquals(List.of(new Reach(1, 1, 50, NOW_MS - 1, false)), plan.reaches());
    assertEquals(
        new Recovery.Fork(0, 3, 50, 1_003, List.of(0, 1, 2)), Recovery.forkOf(plan.after(), 1));
    assertEquals(List.of(3, 4, 5, 6), plan.removed());
    assertTrue(plan.warnings().getFirst().contains("[1] have lost a majority"));
    assertEquals(plan.after(), ClusterLayout.read(plan.after().toBytes()));
  }

  @Test
  void shouldKeepTheLongestLogIfOnlyAShorterOneHasFollowedTheLastRecovery() {
    ClusterLayout before = layout(7, 1, 7);
    ClusterLayout recovered =
        plan(survivor(0, before, 3, 10), survivor(1, before, 3, 50), survivor(2, before, 3, 10))
            .after();

    RecoveryPlan second = plan(survivor(0, recovered, 1_002, 11), survivor(1, before, 3, 50));

    assertEquals(1, second.reaches().getFirst().nodeId());
    assertEquals(
        new Recovery.Fork(0, 3, 50, 2_002, List.of(0, 1)), Recovery.forkOf(second.after(), 1));
  }

  @Test
  void shouldLoseNothingWithTwoOfFourReplicasAndGrowAgain() {
    ClusterLayout before = layout(8, 8, 4);

    RecoveryPlan plan =
        plan(
            IntStream.of(0, 2, 4, 6)
                .mapToObj(id -> survivor(id, before, 1, 9))
                .toArray(Survivor[]::new));

    assertEquals(List.of(), plan.warnings());
    assertTrue(plan.after().isRecovering());
    ClusterLayout recovered = plan.after().expected();
    assertEquals(2, recovered.replicationFactor());
    var back = new ChangeRequest(null, List.of(1, 3, 5, 7), List.of(), null, 4);
    ClusterLayout grown = recovered.begin(ChangePlan.steps(recovered, back), 0).expected();
    assertEquals(4, grown.replicationFactor());
    assertEquals(recovered.recovery(), grown.recovery());
  }

  @Test
  void shouldNotCountAReplicaThatIsCatchingUpAsComplete() {
    ClusterLayout before = layout(3, 1, 3);
    var readmitted =
        new Survivor(1, before, null, List.of(), List.of(new SurvivingLog(1, 0, 1, 3, 1, 0, true)));

    assertFalse(plan(survivor(0, before, 1, 9), readmitted).reaches().getFirst().isComplete());
  }

  @Test
  void shouldRefuseIfAPartitionHasNoSurvivingReplica() {
    var refusal =
        assertThrows(
            IllegalArgumentException.class, () -> plan(survivor(0, layout(4, 4, 2), 1, 9)));

    assertTrue(
        refusal
            .getMessage()
            .contains("the partitions [2, 3] have none: partition 2 was on the brokers [1, 2]"),
        refusal::getMessage);
  }

  @Test
  void shouldChangeNothingWhenItIsRepeated() {
    ClusterLayout recovered = plan(survivor(0, layout(3, 3, 3), 1, 9)).after();

    assertTrue(plan(survivor(0, recovered, 1_002, 12)).changesNothing());
  }

  @Test
  void shouldSupersedeAnOrderWhoseCoordinatorIsLost() {
    ClusterLayout before = layout(5, 1, 5);
    RecoveryPlan lost = plan(survivor(0, before, 1, 9), survivor(2, before, 1, 9));
    var order = new RecoveryOrder(Recovery.idOf(lost.after()), List.of(0, 2), List.of());

    ClusterLayout after =
        plan(new Survivor(2, before, order, List.of(), survivor(2, before, 1, 9).logs())).after();

    assertTrue(after.isNewerThan(lost.after()));
    assertFalse(lost.after().isNewerThan(after));
    assertFalse(order.isPendingIn(after));
  }

  @Test
  void shouldReplaceAnyVersionOfTheOldHistoryButNotAnotherRecovery() {
    ClusterLayout before = layout(3, 1, 3);
    ClusterLayout later =
        changing(
            before, new ChangeRequest(null, List.of(), List.of(), 3, null), Operation.SLOTS_MOVE);
    ClusterLayout one = plan(survivor(0, before, 1, 9)).after();
    var others = List.of(survivor(1, before, 1, 9));
    ClusterLayout other = RecoveryPlan.of(RecoveryOrder.after(others, NOW_MS + 1), others).after();

    assertTrue(
        later.version() > one.version() && one.isNewerThan(later) && !later.isNewerThan(one));
    assertFalse(one.isNewerThan(other) || other.isNewerThan(one));
  }

  @Test
  void shouldKeepAJoiningReplicaAndCancelTheChange() {
    ClusterLayout before =
        changing(
            layout(1, 1, 1),
            new ChangeRequest(null, List.of(1), List.of(), null, 2),
            Operation.PARTITION_JOIN);

    RecoveryPlan plan = plan(survivor(1, before, 1, 9));

    assertEquals(Set.of(1), plan.after().holders(1));
    assertFalse(plan.reaches().getFirst().isComplete());
    assertTrue(plan.warnings().getLast().contains("is canceled"));
  }

  @ParameterizedTest
  @CsvSource({"PARTITION_BOOTSTRAP, 1, 1, 1", "PARTITION_ACTIVATE, 2, 1, 2", "SLOTS_MOVE, 2, 2, 2"})
  void shouldFinishOnlyTheStepsThatCannotBeUndone(
      Operation running, int partitions, int active, int steps) {
    ClusterLayout before =
        changing(layout(3, 1, 3), new ChangeRequest(null, List.of(), List.of(), 2, null), running);

    ClusterLayout after = plan(survivor(0, before, 1, 9)).after();

    assertEquals(partitions, after.expected().partitionCount());
    assertEquals(active, after.recovery().activePartitions());
    assertEquals(steps, after.change().steps().size());
    assertEquals(after, ClusterLayout.read(after.toBytes()));
  }

  @Test
  void shouldOnlyRemoveBrokers() {
    List<Integer> all = List.of(0, 1, 2);
    assertEquals(
        List.of(0, 2),
        RecoveryOrder.survivorsOf(
            new ChangeRequest(List.of(2, 0), List.of(), List.of(), null, null), all, Zones.NONE));
    for (LayoutRequest other :
        List.of(
            new ChangeRequest(null, List.of(3), List.of(1), null, null),
            new ChangeRequest(List.of(0, 3), List.of(), List.of(), null, null),
            new ChangeRequest(null, List.of(), List.of(1), null, 2),
            new ChangeRequest(null, List.of(), all, null, null),
            new ZoneRequest.Dissolve()))
      assertThrows(
          IllegalArgumentException.class, () -> RecoveryOrder.survivorsOf(other, all, Zones.NONE));
  }
}
