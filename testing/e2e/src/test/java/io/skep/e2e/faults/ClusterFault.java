package io.skep.e2e.faults;

import static io.skep.e2e.faults.ZonedCluster.ALL;
import static io.skep.e2e.faults.ZonedCluster.allBut;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/// The faults of the suite.
enum ClusterFault {
  PARTITION,
  BROKEN_LINK,
  ONE_WAY_LOSS,
  PAUSE,
  KILL,
  LOST_DISK,
  CLOCK_JUMP,
  LATENCY,
  ZONE_LOSS,
  RESTART,
  KILL_ALL,
  /// A partition, with the bug of [QuorumBugAgent]. It tests the suite, and runs only on request.
  PLANTED_BUG;

  /// The faults of a short run, which ends with the loss of a zone anyway.
  static final List<ClusterFault> SHORT_RUN =
      List.of(PARTITION, BROKEN_LINK, ONE_WAY_LOSS, PAUSE, KILL, LOST_DISK, CLOCK_JUMP, LATENCY);

  static final List<ClusterFault> LONG_RUN =
      List.of(values()).stream().filter(fault -> fault != PLANTED_BUG).toList();

  private static final String READMIT = "SKEP_BROKER_DATA_READMIT";
  private static final List<Duration> JUMPS =
      List.of(Duration.ofSeconds(30), Duration.ofHours(1), Duration.ofDays(40));

  /// A fault that is under way.
  ///
  /// @param serving the gateways that should serve all partitions meanwhile
  record Injected(String description, List<Integer> serving, Runnable repair) {}

  /// @param victim the broker to hit
  Injected inject(ZonedCluster cluster, int victim, SplittableRandom random) throws IOException {
    SkepProcess broker = cluster.broker(victim);
    RoutedNetwork network = cluster.network;
    List<Integer> others = allBut(victim);
    int peer = others.get(random.nextInt(others.size()));
    return switch (this) {
      case PARTITION -> {
        others.forEach(other -> network.dropBothWays(victim, other));
        yield new Injected("is cut off from the other brokers", others, network::heal);
      }
      case BROKEN_LINK -> {
        network.dropBothWays(victim, peer);
        yield new Injected("has no link to broker " + peer, allBut(victim, peer), network::heal);
      }
      case ONE_WAY_LOSS -> {
        boolean isDeaf = random.nextBoolean();
        for (int other : others) network.drop(isDeaf ? other : victim, isDeaf ? victim : other);
        String direction = isDeaf ? "from" : "to";
        yield new Injected("loses all packets " + direction + " brokers", others, network::heal);
      }
      case PAUSE -> {
        broker.suspend();
        yield new Injected("is paused", others, broker::resume);
      }
      case KILL -> {
        broker.kill();
        yield new Injected("is killed", others, broker::start);
      }
      case LOST_DISK -> {
        broker.kill();
        delete(broker.directory.resolve("data"));
        yield new Injected(
            "loses its disk", others, () -> broker.with(READMIT, true).start().without(READMIT));
      }
      case CLOCK_JUMP -> jumpClock(cluster, victim, random);
      case LATENCY -> {
        network.setLatency(true);
        yield new Injected("and all others are 80 ms apart", ALL, () -> network.setLatency(false));
      }
      case ZONE_LOSS -> {
        cluster.loseZone(victim);
        yield new Injected("is lost with its zone", others, () -> cluster.restoreZone(victim));
      }
      case RESTART -> {
        int exitCode = broker.terminate();
        if (exitCode != 0) throw new AssertionError("Expected exit code 0, but got " + exitCode);
        yield new Injected("is stopped", others, broker::start);
      }
      case KILL_ALL -> {
        cluster.brokers().forEach(SkepProcess::kill);
        yield new Injected("and all others are killed", List.of(), cluster::start);
      }
      case PLANTED_BUG -> {
        Path trigger = Files.createFile(cluster.bugTrigger(victim));
        Injected partition = PARTITION.inject(cluster, victim, random);
        yield new Injected(
            "commits without a majority, and " + partition.description(),
            others,
            () -> {
              delete(trigger);
              partition.repair().run();
            });
      }
    };
  }

  private static Injected jumpClock(ZonedCluster cluster, int victim, SplittableRandom random) {
    Duration jump = JUMPS.get(random.nextInt(JUMPS.size()));
    FakeClock clock = cluster.clock(victim);
    Duration offset = random.nextInt(3) == 0 ? jump.negated() : jump;
    clock.setOffset(offset);
    cluster.awaitClockReport(victim);
    return new Injected(
        "has a clock that is off by " + offset, ALL, () -> clock.setOffset(Duration.ZERO));
  }

  /// Deletes a file or a directory, if it exists.
  static void delete(Path path) {
    if (!Files.exists(path)) return;
    try (var files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
