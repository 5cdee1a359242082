package io.skep.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.partition.resources.FakeDisk;
import io.skep.port.in.LoadReport;
import io.skep.port.in.LoadReport.PartitionLoad;
import io.skep.port.in.LoadReport.Stall;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.PartitionStatuses;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.UncleanExits;
import io.skep.threads.ThreadWatch;
import io.skep.threads.status.StartProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class BrokerStatusUseCaseTest {
  private final StartProgress start = new StartProgress();
  private final List<PartitionReport> partitions = new ArrayList<>();
  private final SimulatedTime time = new SimulatedTime();
  private final FakeDisk disk = new FakeDisk(time, new FakeDisk.Told());

  /// What the event loop is still to do.
  private final List<Runnable> left = new ArrayList<>();

  private boolean stands;
  private final Executor loop =
      task -> {
        if (stands) left.add(task);
        else task.run();
      };
  private final FakeMembership membership = new FakeMembership(3, 1);
  private final List<Integer> hanging = new ArrayList<>();
  private final Map<Integer, String> checkpointFailures = new TreeMap<>();
  private final List<OutboxReport> outboxes = new ArrayList<>();
  private LoadReport load = LoadReport.NONE;
  private UncleanExits exits = UncleanExits.NONE;
  private final PartitionStatuses statuses =
      new PartitionStatuses() {
        @Override
        public List<PartitionReport> all() {
          return List.copyOf(partitions);
        }

        @Override
        public LoadReport load() {
          return load;
        }

        @Override
        public UncleanExits uncleanExits() {
          return exits;
        }

        @Override
        public List<Integer> withHangingDisk() {
          return hanging;
        }

        @Override
        public Map<Integer, String> checkpointFailures() {
          return checkpointFailures;
        }

        @Override
        public List<OutboxReport> outboxes() {
          return outboxes;
        }
      };

  private final NodeStatus status =
      new BrokerStatusUseCase(
          start,
          statuses,
          disk.room,
          new ThreadWatch(Optional.of(() -> List.of(loop)), time),
          DirectoryCopy.NONE,
          membership);

  @Test
  void shouldNameStepsThatAreMissingInTheStart() {
    // given
    start.expect(List.of("internalApi", "commandApi", "gatewayApi"));

    // when
    start.done("internalApi");

    // then
    assertFalse(status.startup().isUp());
    assertEquals(
        "not started: commandApi, gatewayApi", status.startup().checks().getFirst().detail());
  }

  @Test
  void shouldBeStartedOnlyWhenTheStartIsFinished() {
    // given
    start.expect(List.of("internalApi"));
    start.done("internalApi");
    assertFalse(status.startup().isUp());

    // when
    start.finish();

    // then
    assertTrue(status.startup().isUp());
  }

  @Test
  void shouldBeReadyOnceCommandsCanBeRunOnAllPartitions() {
    // given
    start.finish();
    partitions.add(partition(1, "LEADER", true));
    partitions.add(partition(2, "INACTIVE", true));
    partitions.add(partition(3, "FOLLOWER", false));
    assertFalse(status.readiness().isUp());
    assertEquals(
        "partitions that do not accept commands yet, or are catching up: 2, 3",
        status.readiness().checks().getFirst().detail());

    // when
    partitions.set(1, partition(2, "FOLLOWER", true));
    partitions.set(2, partition(3, "LEADER", true));

    // then
    assertTrue(status.readiness().isUp());
  }

  @Test
  void shouldReportRecentUncleanExitsAndStayHealthy() {
    // given
    start.finish();
    partitions.add(partition(1, "LEADER", true));
    var restarts = new NodeStatus.Check("restarts", true, "3 unclean exits in the last 30 minutes");

    // when
    exits = new UncleanExits(3, 3);

    // then
    assertTrue(status.health().isUp());
    assertTrue(status.health().checks().contains(restarts), status.health()::toString);
  }

  @Test
  void shouldStayReadyWhenAPartitionIsLost() {
    // given
    start.finish();
    partitions.add(partition(1, "LEADER", true));
    assertTrue(status.readiness().isUp());

    // when
    partitions.set(0, partition(1, "INACTIVE", false));

    // then
    assertTrue(status.readiness().isUp());
    assertTrue(status.liveness().isUp());
    assertFalse(status.health().isUp());
    assertEquals("unhealthy partitions: 1", status.health().checks().getLast().detail());
  }

  @Test
  void shouldStayReadyAndAliveButNotBeWellWithAFullDisk() {
    // given
    start.finish();
    partitions.add(partition(1, "LEADER", true));
    disk.room.start();
    assertTrue(status.readiness().isUp());
    assertTrue(status.health().isUp());

    // when
    disk.freeBytes = 99;
    time.pass(FakeDisk.INTERVAL_MS);

    // then
    assertFalse(status.health().isUp());
    String detail =
        status.health().checks().stream()
            .filter(check -> check.name().equals("diskSpace"))
            .findFirst()
            .orElseThrow()
            .detail();
    assertEquals(
        "Expected at least 100 bytes free on the disk of '/data', but there are 99", detail);
    assertTrue(status.readiness().isUp());
    assertTrue(status.liveness().isUp());
    assertEquals(
        new NodeStatus.DiskReport("/data", 99, 100, 40, false, true), status.disks().getFirst());
  }

  @Test
  void shouldNotBeAliveWhileAnEventLoopStandsStill() {
    // given
    start.finish();
    partitions.add(partition(1, "LEADER", true));
    time.pass(60_000);
    stands = true;

    // when
    time.pass(29_000);

    // then
    assertTrue(status.liveness().isUp());

    // when
    time.pass(2_000);

    // then
    assertFalse(status.liveness().isUp());
    assertFalse(status.health().isUp());
    assertEquals(
        "1 of 1 threads that serve connections have been blocked for 30 s or more",
        status.liveness().checks().getLast().detail());

    // when
    stands = false;
    left.forEach(Runnable::run);
    time.pass(1_000);

    // then
    assertTrue(status.liveness().isUp());
  }

  @Test
  void shouldNotBeReadyBeforeTheStartIsThrough() {
    // given
    partitions.add(partition(1, "LEADER", true));

    // when
    var report = status.readiness();

    // then
    assertFalse(report.isUp());
    assertEquals("startup is not complete", report.checks().getFirst().detail());
  }

  @Test
  void shouldNotBeReadyWithoutAnyPartition() {
    // given
    start.finish();

    // when
    var report = status.readiness();

    // then
    assertFalse(report.isUp());
  }

  private void startAsFollowerOf(int leader) {
    start.finish();
    partitions.add(partition(1, "FOLLOWER", true));
    membership.lead(1, leader);
    assertTrue(status.serving().isUp());
  }

  private List<String> details() {
    return status.health().checks().stream()
        .map(NodeStatus.Check::detail)
        .filter(detail -> !detail.isEmpty())
        .toList();
  }

  @Test
  void shouldNameWhatItCannotReachAndStayHealthy() {
    // given
    startAsFollowerOf(0);
    var links =
        List.of(
            new BrokenLink("broker/0", 0, 1, true),
            new BrokenLink("gateway/g", BrokenLink.GATEWAY, 0, true));

    // when
    membership.reachability = new Reachability(List.of(1), links, links);
    membership.die(2);
    outboxes.addAll(List.of(new OutboxReport(1, 2, 61_000, 0), new OutboxReport(3, 2, 59_000, 0)));

    // then
    assertEquals(
        List.of(
            "a message from partition 1 to partition 2 has waited for 61 s",
            "broker 0 cannot reach broker 1 at broker-1:26501; member 'gateway/g' cannot reach broker 0 at broker-0:26501",
            "brokers that are down or unreachable: 2"),
        details());
    assertTrue(status.health().isUp());
    assertTrue(status.serving().isUp());
    assertEquals(2, status.brokenLinks());
  }

  @Test
  void shouldStayReadyButNotServeWhileItReachesNoLeader() {
    // given
    startAsFollowerOf(1);

    // when
    membership.reachability = new Reachability(List.of(1), List.of(), List.of());

    // then
    assertFalse(status.serving().isUp());

    // when
    membership.lead(1, 2);

    // then
    assertTrue(status.serving().isUp());

    // when
    membership.die(2);

    // then
    assertFalse(status.serving().isUp());
    assertTrue(status.readiness().isUp());
  }

  @Test
  void shouldStopServingLongBeforeABlockedEventLoopEndsItsLife() {
    // given
    startAsFollowerOf(1);

    // when
    stands = true;
    time.pass(7_000);

    // then
    assertFalse(status.serving().isUp());
    assertTrue(status.liveness().isUp());
  }

  @Test
  void shouldFailHealthButNotLivenessDuringAStall() {
    // given
    startAsFollowerOf(1);

    // when an event loop waits for the stalled partition
    var stalled = new PartitionLoad(1, false, Map.of(), new Stall(31_000, null));
    load = new LoadReport(0, "", List.of(stalled));
    assertEquals(List.of("stall"), failing());
    stands = true;
    time.pass(31_000);

    // then
    assertTrue(status.liveness().isUp());
  }

  @Test
  void shouldFailOnlyHealthForAClosedHeapGuardAndSafeModeButNotForAHold() {
    // given
    startAsFollowerOf(1);
    var held = Map.of(new ProcessName("", "mailing"), 1L);

    // when, then
    load = new LoadReport(2, "", List.of(new PartitionLoad(1, false, held, null)));
    assertEquals(List.of(), failing());
    assertEquals(List.of("partitions [1] hold a growing process; the log names it"), details());

    // when, then
    load = new LoadReport(3, "full", List.of(new PartitionLoad(1, true, held, null)));
    assertEquals(List.of("heap", "safeMode"), failing());
    assertTrue(status.serving().isUp());
    assertTrue(status.liveness().isUp());
  }

  private List<String> failing() {
    return status.health().checks().stream()
        .filter(check -> !check.isUp())
        .map(NodeStatus.Check::name)
        .toList();
  }

  @Test
  void shouldNameADiskThatHangs() {
    // given
    startAsFollowerOf(1);

    // when
    hanging.add(1);

    // then
    assertEquals(
        List.of("the disk of '/data' is slow or hangs: a sync of partitions [1] has not returned"),
        details());
    assertFalse(status.health().isUp());
    assertTrue(status.serving().isUp());
  }

  @Test
  void shouldBeUnhealthyWhileACheckpointFails() {
    // given
    startAsFollowerOf(1);

    // when
    checkpointFailures.put(1, "the disk is full");

    // then
    assertEquals(List.of("partition 1 cannot write a checkpoint: the disk is full"), details());
    assertFalse(status.health().isUp());
    assertTrue(status.serving().isUp());

    // when
    checkpointFailures.clear();

    // then
    assertTrue(status.health().isUp());
  }

  private static PartitionReport partition(int id, String role, boolean healthy) {
    return new PartitionReport(id, role, 1, 0, 0, 0, -1, healthy, healthy, null, null);
  }
}
