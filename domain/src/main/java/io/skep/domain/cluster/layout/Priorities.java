package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Ranks the replicas of each partition after a change, so that all brokers lead about equally many
/// partitions. A leader changes only if it loses its replica, or for that balance.
final class Priorities {
  private final ClusterLayout from;
  private final List<Integer> nodeIds;
  private final Assignment replicas;
  private final Assignment leaders;

  /// In how many partitions a broker is next in line after a leader.
  private final Map<Succession, Integer> successions = new HashMap<>();

  private record Succession(int leader, int successor) {}

  private Priorities(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, Assignment replicas) {
    this.from = from;
    this.nodeIds = nodeIds;
    this.replicas = replicas;
    leaders = new Assignment(nodeIds.size(), partitionCount);
  }

  /// The members of all partitions, with priorities from the number of replicas down to 1.
  ///
  /// @param replicas with brokers as indexes into `nodeIds`, and partitions from 0
  static List<Replicas> of(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, Assignment replicas) {
    var priorities = new Priorities(from, nodeIds, partitionCount, replicas);
    priorities.chooseLeaders(partitionCount);
    return IntStream.range(0, partitionCount).mapToObj(priorities::rank).toList();
  }

  /// The member with the highest priority before a change, as an index into `nodeIds`. Negative if
  /// the partition is new or has no member, or if that member leaves the cluster.
  ///
  /// @param partition from 0
  static int formerLeader(ClusterLayout from, List<Integer> nodeIds, int partition) {
    if (partition >= from.partitionCount()) return -1;
    Replicas members = from.partitions().get(partition).replicas();
    if (members.members().isEmpty()) return -1;
    return Collections.binarySearch(nodeIds, members.leaderAmong(members.nodeIds()).orElseThrow());
  }

  private void chooseLeaders(int partitionCount) {
    int[] former =
        IntStream.range(0, partitionCount).map(p -> formerLeader(from, nodeIds, p)).toArray();
    var vacant = new ArrayList<Integer>();
    for (int p = 0; p < partitionCount; p++) {
      int leader = former[p];
      if (leader >= 0 && replicas.has(p, leader)) leaders.add(p, leader);
      else vacant.add(p);
    }
    Comparator<Integer> byLoad = Comparator.comparingInt(leaders::load);
    for (int p : vacant) leaders.add(p, replicas.brokersOf(p).boxed().min(byLoad).orElseThrow());
    leaders.level((p, giver, _) -> giver != former[p], replicas);
    leaders.level((_, _, _) -> true, replicas);
  }

  private Replicas rank(int partition) {
    int leader = leaders.brokersOf(partition).findFirst().orElseThrow();
    List<Integer> members = replicas.brokersOf(partition).mapToObj(nodeIds::get).toList();
    List<Integer> order = formerOrder(partition, members);
    int leaderId = nodeIds.get(leader);
    if (order.size() != members.size() || order.getFirst() != leaderId)
      order = newOrder(leaderId, members);
    if (order.size() > 1)
      successions.merge(new Succession(leaderId, order.get(1)), 1, Integer::sum);
    var ranked = new ArrayList<Replica>();
    for (int nodeId : order) ranked.add(new Replica(nodeId, order.size() - ranked.size()));
    return new Replicas(partition + 1, List.copyOf(ranked));
  }

  /// Node ids by falling priority, with each new member in the place of one that leaves.
  private List<Integer> formerOrder(int partition, List<Integer> members) {
    if (partition >= from.partitionCount()) return List.of();
    List<Integer> former =
        from.partitions().get(partition).members().stream()
            .sorted(Comparator.comparingInt(Replica::priority).reversed())
            .map(Replica::nodeId)
            .toList();
    var joining = members.stream().filter(nodeId -> !former.contains(nodeId)).iterator();
    var order = new ArrayList<Integer>();
    for (int nodeId : former) {
      if (members.contains(nodeId)) order.add(nodeId);
      else if (joining.hasNext()) order.add(joining.next());
    }
    return Collections.unmodifiableList(order);
  }

  /// The partitions of a failed broker should find their next leaders on different brokers.
  private List<Integer> newOrder(int leader, List<Integer> members) {
    return members.stream()
        .sorted(
            Comparator.comparing((Integer nodeId) -> nodeId != leader)
                .thenComparingInt(
                    nodeId -> successions.getOrDefault(new Succession(leader, nodeId), 0)))
        .toList();
  }
}
