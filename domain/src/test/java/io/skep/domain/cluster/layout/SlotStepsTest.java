package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SlotStepsTest {
  private static final ClusterLayout ONE =
      ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1));

  private static ClusterLayout begin(ClusterLayout from, @Nullable Integer partitionCount) {
    var request = new ChangeRequest(null, List.of(), List.of(), partitionCount, null);
    return from.begin(ChangePlan.steps(from, request), 0);
  }

  private static List<String> steps(ClusterLayout layout) {
    return layout.change().pending().stream().map(ChangeStep::describe).toList();
  }

  private static ClusterLayout atSlots(ClusterLayout begun) {
    ClusterLayout layout = begun;
    while (!layout.areSlotsMoving()) layout = layout.advance(0, 0);
    return layout;
  }

  @Test
  void shouldMoveSlotsOnceAfterAddingAndBeforeRemovingPartitions() {
    ClusterLayout growing = begin(ONE, 3);
    ClusterLayout shrinking = begin(growing.expected(), 2);

    assertEquals(List.of("SLOTS_MOVE, to partitions 1 to 3"), steps(atSlots(growing)));
    assertEquals("SLOTS_MOVE, to partitions 1 to 2", steps(shrinking).getFirst());
    assertEquals(2, shrinking.expected().slotOwnerCount());
  }

  @Test
  void shouldFinishAMoveThatIsCanceled() {
    ClusterLayout shrinking = begin(begin(ONE, 3).expected(), 1);

    ClusterLayout canceled = shrinking.cancel(0).expected();

    assertEquals(List.of(3, 1), List.of(canceled.partitionCount(), canceled.slotOwnerCount()));
  }

  @Test
  void shouldSpreadSlotsWithTheNextChangeOfAClusterThatAnEarlierReleaseHasScaled() {
    // given
    ClusterLayout scaled = begin(ONE, 3).expected().withSlots(0, null);
    assertEquals(1, new Topology(List.of(), scaled).homeOf("a"));

    // when
    ClusterLayout begun = begin(scaled, null);

    // then
    assertEquals(List.of("SLOTS_MOVE, to partitions 1 to 3"), steps(begun));
    assertEquals(List.of(), steps(begin(begun.expected(), null)));
  }

  @Test
  void shouldGossipWhatOlderGatewaysCanRead() {
    ClusterLayout moving = begin(begin(ONE, 3).expected(), 2);

    byte[] bytes = moving.toBytes();

    assertEquals(moving, ClusterLayout.read(bytes));
    ClusterLayout seenByOlder = RecordForm.of(ClusterLayout.class).read(new StateReader(bytes));
    assertFalse(seenByOlder.usesSlots());
    assertEquals(Operation.BROKER_ADD, seenByOlder.step().operation());
    assertEquals(3, seenByOlder.partitionCount());
  }
}
