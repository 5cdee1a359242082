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

  private Placement(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, int replicationFactor) {
    this.from = from;
    this.nodeIds = nodeIds;
    this.partitionCount = partitionCount;
    this.replicationFactor = replicationFactor;
    share = Math.ceilDiv(partitionCount * replicationFactor, nodeIds.size());
    existing = new Assignment(nodeIds.size(), partitionCount);
    replicas = new Assignment(nodeIds.size(), partitionCount);
    brokers().filter(each -> !from.brokers().contains(nodeIds.get(each))).forEach(newBrokers::set);
  }

  /// The members of all partitions after a change, in the order of the partitions' ids.
  ///
  /// @param nodeIds rising, at least `replicationFactor` of them
  static List<Replicas> of(
      ClusterLayout from, List<Integer> nodeIds, int partitionCount, int replicationFactor) {
    var placement = new Placement(from, nodeIds, partitionCount, replicationFactor);
    placement.place();
    return Priorities.of(from, nodeIds, partitionCount, placement.replicas);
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
    brokers()
        .filter(broker -> !replicas.has(partition, broker))
        .boxed()
        .sorted(
            Comparator.comparing((Integer broker) -> !lacksShare(broker))
                .thenComparingInt(replicas::load))
        .limit(replicationFactor - replicas.brokersOf(partition).count())
        .toList()
        .forEach(broker -> replicas.add(partition, broker));
  }

  private boolean lacksShare(int broker) {
    return newBrokers.get(broker) && replicas.load(broker) < share;
  }

  /// What a new broker gives away of its share would have to be made up for with another copy.
  private boolean canSpare(int broker) {
    return !newBrokers.get(broker) || replicas.load(broker) > share;
  }

  /// Moves replicas from the fullest brokers to those that need them.
  private void rebalance() {
    IntSummaryStatistics allowed = loadsOfNewCluster();
    Comparator<Integer> byLoad = Comparator.comparingInt(replicas::load);
    while (true) {
      int giver = brokers().boxed().max(byLoad).orElseThrow();
      int most = replicas.load(giver);
      var taker =
          brokers()
              .filter(broker -> replicas.load(broker) <= most - 2)
              .filter(
                  broker ->
                      most > allowed.getMax()
                          || replicas.load(broker) < allowed.getMin()
                          || lacksShare(broker))
              .boxed()
              .min(byLoad);
      if (taker.isEmpty()) return;
      replicas.move(cheapestToMove(giver, taker.get()), giver, taker.get());
    }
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
    return replicas
        .partitionsOf(giver)
        .filter(partition -> !replicas.has(partition, taker))
        .boxed()
        .min(
            Comparator.comparing((Integer p) -> !needsNoFurtherCopy(p, giver, taker))
                .thenComparingInt(p -> replicas.countMissingIn(existing, p))
                .thenComparing(p -> leads(p, giver))
                // Documents move with it.
                .thenComparing(p -> p + 1 == Routing.DEPLOYMENT_PARTITION))
        .orElseThrow();
  }

  private boolean leads(int partition, int broker) {
    if (!existing.has(partition, broker)) return false;
    return Priorities.leaderOf(from.partitions().get(partition)) == nodeIds.get(broker);
  }

  private IntStream brokers() {
    return IntStream.range(0, nodeIds.size());
  }
}
