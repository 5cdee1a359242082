package io.skep.domain.cluster.layout;

import java.util.Arrays;
import java.util.List;

/// Checks a placement for minimality without the planner's code. A placement is a flow from
/// partitions to brokers, and a flow has the least cost unless a cycle of changes has a negative
/// cost.
final class CheaperPlacement {
  private static final int IMPOSSIBLE = 1_000_000;

  private CheaperPlacement() {}

  /// Whether fewer copies lead to a layout in which each broker holds `least` to `most` replicas.
  static boolean exists(ClusterLayout from, ClusterLayout after, int least, int most) {
    List<Integer> brokers = after.brokers();
    // An additional node closes the chains that change the loads of their first and last broker.
    int slack = brokers.size();
    int[][] cost = new int[slack + 1][slack + 1];
    for (int[] row : cost) Arrays.fill(row, IMPOSSIBLE);
    for (int giver = 0; giver < slack; giver++) {
      List<PartitionLayout> held = after.heldBy(brokers.get(giver));
      if (held.size() > least) cost[slack][giver] = 0;
      if (held.size() < most) cost[giver][slack] = 0;
      for (PartitionLayout partition : held) {
        var before = from.holders(partition.partitionId());
        int saved = before.contains(brokers.get(giver)) ? 0 : 1;
        for (int taker = 0; taker < slack; taker++) {
          if (partition.replicas().nodeIds().contains(brokers.get(taker))) continue;
          int added = before.contains(brokers.get(taker)) ? 0 : 1;
          cost[giver][taker] = Math.min(cost[giver][taker], added - saved);
        }
      }
    }
    return hasNegativeCycle(cost);
  }

  /// Bellman-Ford.
  private static boolean hasNegativeCycle(int[][] cost) {
    int[] distance = new int[cost.length];
    for (int round = 0; round <= cost.length; round++) {
      int[] before = distance.clone();
      for (int a = 0; a < cost.length; a++)
        for (int b = 0; b < cost.length; b++)
          distance[b] = Math.min(distance[b], distance[a] + cost[a][b]);
      if (Arrays.equals(before, distance)) return false;
    }
    return true;
  }
}
