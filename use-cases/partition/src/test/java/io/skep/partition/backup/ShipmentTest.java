package io.skep.partition.backup;

import static io.skep.port.in.backup.Backups.State.COMPLETED;
import static io.skep.port.in.backup.Backups.State.FAILED;
import static io.skep.port.in.backup.Backups.State.IN_PROGRESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.SurvivingLog;
import io.skep.domain.cluster.layout.Survivor;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.admin.document.Content;
import io.skep.port.in.DiskRoom;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.ShippedEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ShipmentTest {
  private final ShippingWorld world = new ShippingWorld();
  private Shipment shipment;

  private void lead() {
    shipment = new Shipment(world.parts(world.world.time));
  }

  /// Two rounds, a second apart: one may end a log, and the next requests a backup.
  private boolean ship() {
    shipment.ship(false, () -> true);
    world.world.time.pass(1_000);
    return shipment.ship(false, () -> true);
  }

  /// Entry 0 is the mark of backup 1, and entry 1 is shipped after it.
  private void shipFirstEntry() {
    world.backUp(1, COMPLETED);
    world.work();
    lead();
    assertTrue(ship());
  }

  private void assertGap(String reason) {
    assertFalse(ship());
    assertEquals(List.of(1L), world.shipped(1));
    assertEquals(1, world.requested.size());
    assertTrue(world.world.errors.toString().contains(reason), world.world.errors::toString);
  }

  @Test
  void shouldNotContinueTheLogOfAClusterWithTheSameOrigin() {
    // given
    shipFirstEntry();
    world.work();

    // when
    world.writerId = Optional.empty();
    assertFalse(ship());
    world.writerId = Optional.of("copy");
    assertFalse(ship());

    // then
    assertEquals(List.of(1L), world.shipped(1));
    assertEquals(1, world.requested.size());
  }

  @Test
  void shouldRequestOneBackupAndCountTheWaitAsLag() {
    // given
    lead();

    // when
    assertFalse(ship());
    world.backUp(world.requested.getFirst(), IN_PROGRESS);
    world.world.time.pass(20_000);

    // then
    assertFalse(ship());
    assertEquals(1, world.requested.size());
    assertTrue(shipment.problem().contains("22 s behind: it waits for a complete backup"));
    world.backups.replaceAll((_, _) -> COMPLETED);
    assertTrue(ship());
    assertEquals(0, shipment.lagMs());
  }

  @Test
  void shouldReportOneFailureWhileNoBackupCanBegin() {
    // given
    world.failsToBegin = true;
    lead();

    // when
    for (int i = 0; i < 10; i++) {
      assertFalse(ship());
      assertTrue(shipment.problem().contains("the listing has failed"), shipment.problem());
    }

    // then
    assertEquals(1, world.world.errors.size());
    world.failsToBegin = false;
    for (int i = 0; i < 3; i++) ship();
    assertEquals(1, world.requested.size());
    assertFalse(shipment.problem().contains("the listing has failed"));
  }

  @Test
  void shouldOnlyRenewTheHeadOfAnIdlePartition() {
    // given
    shipFirstEntry();
    world.storeCalls = 0;

    // when
    for (int second = 0; second < 60; second++) ship();

    // then
    assertEquals(2, world.storeCalls);
    assertEquals(1, world.heads.get(1L).lastIndex());
  }

  @Test
  void shouldContinueAfterAnotherLeaderAndThroughAFailedBackup() {
    // given
    shipFirstEntry();
    world.work();
    world.backUp(2, FAILED);
    world.work();

    // when
    lead();

    // then
    assertTrue(ship());
    assertEquals(List.of(1L, 2L, 3L), world.shipped(1));
    assertEquals(2, world.heads.get(1L).nextBackupId());
    assertEquals(List.of(4L), world.shipped(2));
    assertEquals(1, world.requested.size());
  }

  @Test
  void shouldReportAnUnavailableStoreAndCatchUp() {
    // given
    shipFirstEntry();
    world.isStoreAway = true;
    world.work();

    // when
    assertFalse(ship());

    // then
    assertEquals(
        "the shipped log of partition 1 is 1 s behind: the store is away", shipment.problem());
    world.isStoreAway = false;
    assertTrue(ship());
    assertEquals(List.of(1L, 2L), world.shipped(1));
    assertEquals("", shipment.problem());
  }

  @Test
  void shouldShipEntriesFromBeforeASnapshotWithAllNewDocuments() {
    // given
    shipFirstEntry();
    world.work();
    world.work();
    var uploaded = new Content("uploaded", 1, "");
    world.documents.addAll(List.of(new Content("in-backup", 1, ""), uploaded));

    // when
    world.restart();
    lead();

    // then
    assertTrue(ship());
    List<ShippedEntry> entries = List.copyOf(world.files.values()).getLast();
    assertEquals(List.of(false, true), entries.stream().map(ShippedEntry::isRestorePoint).toList());
    assertEquals(List.of(uploaded), entries.getLast().documents());
  }

  @Test
  void shouldBeginAnotherRangeIfTheLogWasCompacted() {
    shipFirstEntry();
    world.work();
    world.firstKept = 3;

    assertGap("log entry 2 has been compacted");

    world.backUp(world.requested.getFirst(), COMPLETED);
    world.work();
    assertTrue(ship());
    assertEquals(List.of(4L), world.shipped(world.requested.getFirst()));
    assertFalse(world.heads.get(world.requested.getFirst()).follows());
  }

  @Test
  void shouldNotContinueALogThatHasOtherEntries() {
    shipFirstEntry();
    world.log.set(1, new LogEntry(1, 2, world.log.get(1).content()));
    world.work();
    lead();

    assertGap("the store has other entries");
  }

  @Test
  void shouldNotContinueALogThatIsAhead() {
    shipFirstEntry();
    world.log.removeLast();
    lead();

    // A former leader finds that, too.
    world.leads = false;
    ship();
    assertEquals(List.of(), world.requested);
    world.leads = true;

    assertGap("the store has entries that the partition does not have");
  }

  @Test
  void shouldNotWriteIntoABackupFromBeforeARestore() {
    // given
    shipFirstEntry();
    world.layout = ClusterLayout.restored(new Founding(1, 1, 1), world.layout.partitions(), 0);
    world.work();

    // when
    lead();

    // then
    assertFalse(ship());
    assertEquals(List.of(1L), world.shipped(1));
    assertEquals(1, world.requested.size());
  }

  @Test
  void shouldNotWriteIntoABackupFromBeforeAForcedRecovery() {
    // given
    shipFirstEntry();
    ClusterLayout before = ClusterLayout.first(2, PartitionDistribution.roundRobin(2, 1, 2));
    var survivors =
        List.of(
            new Survivor(
                0, before, null, List.of(), List.of(new SurvivingLog(1, 0, 1, 1, 1, 0, false))));
    world.layout = RecoveryPlan.of(RecoveryOrder.after(survivors, 7), survivors).after();
    world.work();

    // when
    lead();

    // then
    assertFalse(ship());
    assertEquals(List.of(), world.requested, "no backup until the partitions have reconciled");
    world.layout = world.layout.expected();
    assertFalse(ship());
    assertEquals(List.of(1L), world.shipped(1));
    assertEquals(1, world.requested.size());
  }

  @Test
  void shouldEndTheLogWhenSlotsHaveMoved() {
    shipFirstEntry();
    world.layout = world.layout.withSlots(2, null);
    world.work();

    assertGap("the partitions of the cluster have changed");
  }

  @Test
  void shouldContinueWhenReplicasHaveMoved() {
    // given
    shipFirstEntry();
    var step = new ChangeStep(ChangeStep.Operation.BROKER_ADD, 0, 1, List.of());
    world.layout = world.layout.begin(List.of(step), 0).expected();
    world.work();

    // when, then
    assertTrue(ship());
    assertEquals(List.of(1L, 2L), world.shipped(1));
  }

  @Test
  void shouldRequestABackupWithoutAGapWhenTheZonesHaveChanged() {
    // given
    shipFirstEntry();
    var zone = new Zone("east", 1, 1, List.of(new Zone.Member(0, 0)));
    world.layout = world.layout.inZones(new Zones(List.of(zone)));
    world.work();

    // when
    assertTrue(ship());

    // then
    assertEquals(List.of(1L, 2L), world.shipped(1));
    assertEquals(1, world.requested.size());
  }

  @Test
  void shouldKeepUnshippedEntriesUpToALimitAndWhileTheDiskHasRoom() {
    // given: a thread that never runs, like one that waits for the store
    var hasRoom = new AtomicBoolean(true);
    var shipper = new LogShipper(world.parts(new Stuck()), new Room(hasRoom));
    world.backUp(1, COMPLETED);
    assertEquals(Long.MAX_VALUE, shipper.droppableIndex());

    // when, then
    shipper.start(null);
    assertEquals(-1, shipper.droppableIndex());

    hasRoom.set(false);
    assertTrue(shipper.wantsCheckpoint());
    assertEquals(Long.MAX_VALUE, shipper.droppableIndex());
    assertFalse(shipper.wantsCheckpoint());

    hasRoom.set(true);
    for (int i = 0; i < 100; i++) world.work();
    assertEquals(Long.MAX_VALUE, shipper.droppableIndex());
  }

  private record Stuck() implements Scheduler {
    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
      throw new AssertionError();
    }

    @Override
    public void runBlocking(String name, Runnable task) {}
  }

  private record Room(AtomicBoolean isEnough) implements DiskRoom {
    @Override
    public boolean isEnoughToProcess() {
      return isEnough.get();
    }

    @Override
    public boolean isEnoughToReplicate() {
      return true;
    }
  }
}
