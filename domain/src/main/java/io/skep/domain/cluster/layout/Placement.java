package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.Routing;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/// Chooses the brokers of each partition after a change. A replica is copied only:
///
/// - to a partition that has too few;
/// - to a new broker, until that broker has its share;
/// - if a broker would hold more or fewer replicas than any broker of a new cluster of that size.
///
/// Brokers are indexes into the list of node ids, and partitions count from 0.
final class Placement {
  private final ClusterLayout from;
  private final List<Integer> nodeIds;
  private final int partitionCount;
  private final int replicationFactor;

  /// The average number of replicas on a broker, rounded up.
  private final int share;

  private final BitSet newBrokers = new BitSet();

  /// The replicas that exist, and so need no copy.
  private final Assignment existing;

  private final Assignment replicas;

  /// By partition; negative if it is new, or if its leader leaves the cluster.
  private final int[] formerLeaders;

  private Placement(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, int replicationFactor) {
    this.from = from;
    this.nodeIds = nodeIds;
    this.partitionCount = partitionCount;
    this.replicationFactor = replicationFactor;
    share = Math.ceilDiv(partitionCount * replicationFactor, nodeIds.size());
    existing = new Assignment(nodeIds.size(), partitionCount);
    replicas = new Assignment(existing);
    formerLeaders =
        IntStream.range(0, partitionCount)
            .map(p -> Priorities.formerLeader(from, nodeIds, p))
            .toArray();
    brokers().filter(each -> !from.brokers().contains(nodeIds.get(each))).forEach(newBrokers::set);
  }

  /// The members of all partitions after a change, in the order of the partitions' ids.
  ///
  /// @param nodeIds rising, at least `replicationFactor` of them
  static List<Replicas> of(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, int replicationFactor) {
    Assignment replicas = replicas(from, nodeIds, partitionCount, replicationFactor);
    return Priorities.of(from, nodeIds, partitionCount, replicas);
  }

  /// The same without priorities.
  static Assignment replicas(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, int replicationFactor) {
    var placement = new Placement(from, nodeIds, partitionCount, replicationFactor);
    placement.place();
    return placement.replicas;
  }

  private void place() {
    for (int p = 0; p < Math.min(partitionCount, from.partitionCount()); p++) keep(p);
    for (int p = 0; p < partitionCount; p++) fill(p);
    replicas.level((p, giver, taker) -> canSpare(giver) && needsNoFurtherCopy(p, giver, taker));
    rebalance();
    replicas.level(this::needsNoFurtherCopy);
  }

  private boolean needsNoFurtherCopy(int partition, int giver, int taker) {
    return existing.has(partition, taker) || !existing.has(partition, giver);
  }

  private void keep(int partition) {
    List<Integer> staying =
        from.partitions().get(partition).members().stream()
            .sorted(Comparator.comparingInt(Replica::priority).reversed())
            .map(member -> Collections.binarySearch(nodeIds, member.nodeId()))
            .filter(broker -> broker >= 0)
            .toList();
    staying.forEach(broker -> existing.add(partition, broker));
    staying.stream().limit(replicationFactor).forEach(broker -> replicas.add(partition, broker));
  }

  private void fill(int partition) {
    for (long held = replicas.brokersOf(partition).count(); held < replicationFactor; held++) {
      int best = -1;
      for (int broker = 0; broker < nodeIds.size(); broker++)
        if (!replicas.has(partition, broker) && (best < 0 || need(broker) > need(best)))
          best = broker;
      replicas.add(partition, best);
    }
  }

  /// Ranks new brokers without their share first, and then those with the fewest replicas.
  private int need(int broker) {
    return (lacksShare(broker) ? partitionCount + 1 : 0) - replicas.load(broker);
  }

  private boolean lacksShare(int broker) {
    return newBrokers.get(broker) && replicas.load(broker) < share;
  }

  /// If a new broker gave away part of its share, another replica would have to be copied to it.
  private boolean canSpare(int broker) {
    return !newBrokers.get(broker) || replicas.load(broker) > share;
  }

  /// Moves replicas from the fullest brokers to those that need them.
  private void rebalance() {
    IntSummaryStatistics allowed = loadsOfNewCluster();
    while (true) {
      int giver = 0;
      for (int broker = 1; broker < nodeIds.size(); broker++)
        if (replicas.load(broker) > replicas.load(giver)) giver = broker;
      int taker = takerFrom(giver, allowed);
      if (taker < 0) return;
      replicas.move(cheapestToMove(giver, taker), giver, taker);
    }
  }

  /// The emptiest broker that should get a replica of the fullest one, -1 if there is none.
  private int takerFrom(int giver, IntSummaryStatistics allowed) {
    int most = replicas.load(giver);
    int taker = -1;
    for (int broker = 0; broker < nodeIds.size(); broker++) {
      int load = replicas.load(broker);
      if (load > most - 2 || (taker >= 0 && load >= replicas.load(taker))) continue;
      if (most > allowed.getMax() || load < allowed.getMin() || lacksShare(broker)) taker = broker;
    }
    return taker;
  }

  /// Round robin leaves differences of up to the replication factor. To even those out would copy
  /// replicas that have nothing to do with the change.
  private IntSummaryStatistics loadsOfNewCluster() {
    int[] loads = new int[nodeIds.size()];
    for (Replicas partition :
        PartitionDistribution.roundRobin(loads.length, partitionCount, replicationFactor)
            .partitions()) partition.members().forEach(member -> loads[member.nodeId()]++);
    return Arrays.stream(loads).summaryStatistics();
  }

  /// There is always such a partition, because the giver holds more replicas than the taker.
  private int cheapestToMove(int giver, int taker) {
    int cheapest = -1;
    int lowest = Integer.MAX_VALUE;
    for (int p = replicas.nextOf(giver, 0); p >= 0; p = replicas.nextOf(giver, p + 1)) {
      if (replicas.has(p, taker)) continue;
      int cost = costToMove(p, giver, taker);
      if (cost >= lowest) continue;
      cheapest = p;
      lowest = cost;
    }
    return cheapest;
  }

  /// Each term outweighs all that follow it.
  private int costToMove(int partition, int giver, int taker) {
    return (needsNoFurtherCopy(partition, giver, taker) ? 0 : 4 * (replicationFactor + 1))
        + 4 * replicas.additions(partition)
        + (formerLeaders[partition] == giver ? 2 : 0)
        // Moving the first partition also moves the documents.
        + (partition + 1 == Routing.DEPLOYMENT_PARTITION ? 1 : 0);
  }

  private IntStream brokers() {
    return IntStream.range(0, nodeIds.size());
  }
}
