package io.skep.gateway.commands;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.port.out.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Sends the runs of commands that are due at a broker to one of its partitions for a while, so
/// that they share log entries, syncs and history transactions. Every broker still gets its runs in
/// turn, and every partition gets its share. Safe for any thread.
final class StickyPartitions {
  /// A partition with this many unanswered runs has a full log entry waiting. The streak then moves
  /// to another partition, so that the broker's partitions work in parallel when one is not enough.
  static final int MAX_UNANSWERED_RUNS = 3;

  /// By node ID.
  private final Map<Integer, Streak> streaks = new HashMap<>();

  /// How many runs each partition has received beyond its share, negative if it has received fewer.
  private int[] surplus = new int[0];

  /// Consecutive runs of one broker that go to the same partition.
  static final class Streak {
    final int partitionId;
    private final AtomicInteger unansweredRuns = new AtomicInteger();

    private Streak(int partitionId) {
      this.partitionId = partitionId;
    }

    /// Counts a run as unanswered until the returned listener gets the reply.
    ///
    /// @param first waits for the run's first command
    Reply.Listener track(Reply.Listener first) {
      unansweredRuns.incrementAndGet();
      return reply -> {
        unansweredRuns.decrementAndGet();
        first.onReply(reply);
      };
    }
  }

  /// Assigns one run.
  ///
  /// @param due the open partition whose turn it is
  /// @param maxSurplus how many runs a partition may be ahead of its share, 0 or more
  /// @return `null` if that partition has no leader
  synchronized @Nullable Streak assign(Topology topology, int due, int maxSurplus) {
    Broker leader = topology.leaderOf(due);
    if (leader == null) return null;
    if (surplus.length != topology.openPartitionCount()) {
      surplus = new int[topology.openPartitionCount()];
      streaks.clear();
    }
    surplus[due - 1]--;
    Streak streak = streaks.get(leader.nodeId());
    if (streak == null
        || surplus[streak.partitionId - 1] >= maxSurplus
        || streak.unansweredRuns.get() >= MAX_UNANSWERED_RUNS
        || !leads(topology, leader, streak.partitionId)) {
      int left = streak == null ? 0 : streak.partitionId;
      streak = new Streak(furthestBehind(topology, leader, due, left));
      streaks.put(leader.nodeId(), streak);
    }
    surplus[streak.partitionId - 1]++;
    return streak;
  }

  /// Of the broker's partitions, the one with the least surplus.
  ///
  /// @param left is chosen only if the broker leads no other
  private int furthestBehind(Topology topology, Broker leader, int due, int left) {
    int best = due;
    for (int p = 1; p <= surplus.length; p++) {
      boolean isBetter = p != left && (best == left || surplus[p - 1] < surplus[best - 1]);
      if (isBetter && leads(topology, leader, p)) best = p;
    }
    return best;
  }

  private static boolean leads(Topology topology, Broker broker, int partitionId) {
    Broker leader = topology.leaderOf(partitionId);
    return leader != null && leader.nodeId() == broker.nodeId();
  }
}
