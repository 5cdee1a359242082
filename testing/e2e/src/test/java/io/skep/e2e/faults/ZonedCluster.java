package io.skep.e2e.faults;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.e2e.AgentJar;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Three zones with one broker each. Every broker has a gateway, a replica of each partition, and
/// its own network namespace and clock. Brokers are numbered from 0.
final class ZonedCluster implements AutoCloseable {
  static final List<Integer> ALL = List.of(0, 1, 2);
  static final int PARTITIONS = 3;

  /// How long the suite waits for anything that has to happen.
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final List<String> ZONES = List.of("zone0", "zone1", "zone2");

  final RoutedNetwork network = new RoutedNetwork();
  private final Path directory;
  private final ProcessCluster cluster;
  private volatile List<Integer> reachable = ALL;

  /// Prepares the brokers without starting them.
  ///
  /// @param hasPlantedBug whether they run with the [QuorumBugAgent]
  ZonedCluster(Path directory, boolean hasPlantedBug) throws IOException {
    this.directory = directory;
    cluster =
        new ProcessCluster(ClusterSpec.in(directory).brokers(ALL.size()).partitions(PARTITIONS));
    String contactPoints =
        ALL.stream()
            .map(each -> network.address(each) + ":" + broker(each).ports.internal())
            .collect(joining(","));
    Path agent = directory.resolve("quorum-bug.jar");
    if (hasPlantedBug) AgentJar.write(QuorumBugAgent.class, agent);
    for (int each : ALL) {
      // A killed JVM leaves its temporary files behind.
      String options = "-XX:-UsePerfData -Djava.io.tmpdir=" + directory;
      if (hasPlantedBug) options += " -javaagent:%s=%s".formatted(agent, bugTrigger(each));
      broker(each)
          .on(network.address(each), network.launcher(each))
          .with("ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS", contactPoints)
          .with("JAVA_OPTS", options)
          .readyWithin(PATIENCE);
      placeInZone(broker(each), ZONES.get(each));
      clock(each).install(broker(each));
    }
  }

  /// With equal priorities each zone leads a partition, so messages between partitions cross zones.
  private static void placeInZone(SkepProcess broker, String zone) {
    broker
        .with("CAMUNDA_CLUSTER_ZONE", zone)
        .with("ZEEBE_BROKER_CLUSTER_NODEID", 0)
        .with("CAMUNDA_CLUSTER_PARTITIONING_SCHEME", "ZONE_AWARE");
    for (int each : ALL) {
      String entry = "CAMUNDA_CLUSTER_PARTITIONING_ZONEAWARE_ZONES_" + each;
      broker
          .with(entry + "_NAME", ZONES.get(each))
          .with(entry + "_NUMBEROFBROKERS", 1)
          .with(entry + "_NUMBEROFREPLICAS", 1)
          .with(entry + "_PRIORITY", 1);
    }
  }

  void start() {
    cluster.start();
  }

  static List<Integer> allBut(int... brokers) {
    return ALL.stream()
        .filter(each -> Arrays.stream(brokers).noneMatch(other -> other == each))
        .toList();
  }

  List<SkepProcess> brokers() {
    return cluster.brokers();
  }

  SkepProcess broker(int broker) {
    return cluster.broker(broker);
  }

  FakeClock clock(int broker) {
    return new FakeClock(directory.resolve("clock-" + broker));
  }

  /// The file that turns on the planted bug of a broker.
  Path bugTrigger(int broker) {
    return directory.resolve("quorum-bug-" + broker);
  }

  /// The brokers outside a lost zone, to which a load balancer would send requests.
  List<Integer> reachable() {
    return reachable;
  }

  /// Ends a zone without a sign: its connections are neither closed nor reset.
  void loseZone(int broker) {
    network.unplug(broker);
    broker(broker).kill();
    reachable = allBut(broker);
  }

  void restoreZone(int broker) {
    network.plugIn(broker);
    broker(broker).start();
    reachable = ALL;
  }

  int awaitLeader(int partition) {
    return Await.within(PATIENCE)
        .every(200)
        .value(
            () -> ALL.stream().filter(each -> leads(each, partition)).findFirst(),
            Optional::isPresent,
            _ -> "Expected a leader of partition " + partition)
        .orElseThrow();
  }

  private boolean leads(int broker, int partition) {
    Page page = page(broker, "/actuator/partitions");
    if (page.status() != 200) return false;
    JsonNode role = Workload.parse(page.body()).path(Integer.toString(partition)).path("role");
    return role.asText().equals("LEADER");
  }

  void awaitHealthy() {
    for (int each : ALL) awaitHealth(each, "200", page -> page.status() == 200);
  }

  void awaitClockReport(int broker) {
    awaitHealth(broker, "a wrong clock", page -> page.body().contains("the system clock is"));
  }

  private void awaitHealth(int broker, String what, Predicate<Page> wanted) {
    Await.within(PATIENCE)
        .every(200)
        .value(
            () -> page(broker, "/health"),
            wanted,
            last ->
                "Expected %s from /health of broker %d, but got %s".formatted(what, broker, last));
  }

  /// @param status 0 if there was no response
  private record Page(int status, String body) {}

  private Page page(int broker, String path) {
    if (!broker(broker).isAlive())
      throw new AssertionError("Expected broker %d to run, but it has exited".formatted(broker));
    try {
      var response = broker(broker).page(path);
      return new Page(response.statusCode(), response.body());
    } catch (UncheckedIOException e) {
      return new Page(0, e.toString());
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
