package io.skep.gateway;

import io.skep.domain.cluster.Topology;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.threads.ThreadWatch;
import io.skep.threads.status.NetworkChecks;
import io.skep.threads.status.StartProgress;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.IntStream;

/// How a gateway without a broker is.
@Singleton
final class GatewayStatusUseCase implements NodeStatus {
  /// How long a gateway may know no leader before it counts as dead. A cluster that is restarted as
  /// a whole takes a while, and restarting its gateways meanwhile helps nobody.
  static final long TOLERANCE_NANOS = 5 * 60 * 1_000_000_000L;

  private final StartProgress start;
  private final TopologyQuery topology;
  private final Clock clock;
  private final ThreadWatch threads;
  private final DirectoryCopy directory;
  private final Membership membership;
  private volatile long lastAwareNanos;

  @Inject
  GatewayStatusUseCase(
      StartProgress start,
      TopologyQuery topology,
      Clock clock,
      ThreadWatch threads,
      DirectoryCopy directory,
      Membership membership) {
    this.membership = membership;
    this.directory = directory;
    this.start = start;
    this.topology = topology;
    this.clock = clock;
    this.threads = threads;
    this.lastAwareNanos = clock.nanoTime();
    threads.start();
  }

  @Override
  public Report startup() {
    return new Report(List.of(started()));
  }

  @Override
  public Report readiness() {
    return new Report(List.of(started(), leaders(topology.topology())))
        .and(directory.readiness())
        .and(Check.ofGuards(membership.guards()).stream().filter(check -> !check.isUp()).toList());
  }

  @Override
  public Report serving() {
    return readiness().and(List.of(NetworkChecks.leaders(membership), threads.checkForClients()));
  }

  @Override
  public Report health() {
    Topology now = topology.topology();
    return new Report(List.of(started(), threads.check(), cluster(now), leaders(now)))
        .and(NetworkChecks.health(membership))
        .and(directory.health())
        .and(Check.ofGuards(membership.guards()));
  }

  @Override
  public Report liveness() {
    boolean aware = leaders(topology.topology()).isUp();
    long nowNanos = clock.nanoTime();
    if (aware) lastAwareNanos = nowNanos;
    boolean alive = aware || nowNanos - lastAwareNanos < TOLERANCE_NANOS;
    return new Report(
        List.of(
            new Check(
                "gatewayPartitionLeaderAwareness",
                alive,
                alive ? "" : "no partition leader known for five minutes"),
            threads.check()));
  }

  @Override
  public int brokenLinks() {
    return membership.reachability().own().size();
  }

  @Override
  public List<PartitionReport> partitions() {
    return List.of();
  }

  @Override
  public List<DiskReport> disks() {
    return List.of();
  }

  private Check started() {
    return start.check("gatewayStarted");
  }

  private static Check cluster(Topology topology) {
    boolean aware = !topology.brokers().isEmpty();
    return new Check("gatewayClusterAwareness", aware, aware ? "" : "no broker is known");
  }

  private static Check leaders(Topology topology) {
    boolean aware =
        IntStream.rangeClosed(1, topology.partitionCount())
            .anyMatch(partition -> topology.leaderOf(partition) != null);
    return new Check(
        "gatewayPartitionLeaderAwareness", aware, aware ? "" : "no partition leader is known");
  }
}
