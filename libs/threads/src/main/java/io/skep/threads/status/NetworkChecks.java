package io.skep.threads.status;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.port.in.NodeStatus.Check;
import io.skep.port.out.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds the network checks for the health probes of brokers and gateways.
public final class NetworkChecks {
  /// The name of the check that lists the brokers that are not in the topology.
  public static final String ABSENT = "absentBrokers";

  private NetworkChecks() {}

  /// Names the brokers that this node cannot reach; empty if there are none. The checks are up,
  /// because the node still serves, and a restart would not repair the network.
  public static List<Check> health(Membership membership) {
    Topology topology = membership.topology();
    var checks = new ArrayList<Check>();
    String links =
        membership.reachability().own().stream()
            .map(link -> describe(link, topology))
            .collect(Collectors.joining("; "));
    if (!links.isEmpty()) checks.add(new Check("network", true, links));
    List<Integer> expected =
        topology.layout() == null
            ? IntStream.range(0, topology.clusterSize()).boxed().toList()
            : topology.layout().brokers();
    String absent =
        expected.stream()
            .filter(nodeId -> topology.broker(nodeId) == null)
            .map(nodeId -> name(nodeId, topology))
            .collect(Collectors.joining(", "));
    if (!absent.isEmpty())
      checks.add(new Check(ABSENT, true, "brokers that are down or unreachable: " + absent));
    return checks;
  }

  private static String describe(BrokenLink link, Topology topology) {
    Broker target = topology.broker(link.to());
    return "%s cannot reach broker %s%s"
        .formatted(
            link.from() == BrokenLink.GATEWAY
                ? "member '%s'".formatted(link.member())
                : "broker " + name(link.from(), topology),
            name(link.to(), topology),
            target == null ? "" : " at " + target.commandApi());
  }

  private static String name(int nodeId, Topology topology) {
    return Zones.of(topology.layout()).brokerId(nodeId);
  }

  /// Returns a check that is up if this node reaches the leader of at least one partition.
  public static Check leaders(Membership membership) {
    Topology topology = membership.topology();
    Reachability links = membership.reachability();
    boolean reaches =
        IntStream.rangeClosed(1, topology.partitionCount())
            .mapToObj(topology::leaderOf)
            .anyMatch(leader -> leader != null && links.reaches(leader.nodeId()));
    return new Check(
        "gatewayReachesLeader", reaches, reaches ? "" : "no partition leader can be reached");
  }
}
