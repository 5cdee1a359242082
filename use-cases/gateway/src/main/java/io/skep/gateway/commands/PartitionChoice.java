package io.skep.gateway.commands;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.gateway.commands.StickyPartitions.Streak;
import io.skep.port.out.Reply;
import org.jspecify.annotations.Nullable;

/// Names the partition that a command is tried on next.
sealed interface PartitionChoice {

  /// None is left to be tried, or none that is has a leader.
  int NONE = Integer.MIN_VALUE;

  /// @param topology with one partition at least
  /// @return a partition, which need not exist, or [#NONE]
  int next(Topology topology);

  /// Whether there may be another partition to be tried.
  boolean canMoveOn();

  /// The listener to send the command with, in place of the caller's. To be called once.
  default Reply.Listener observe(Reply.Listener listener) {
    return listener;
  }

  /// The one partition that is responsible, each time.
  record Only(int partitionId) implements PartitionChoice {

    @Override
    public int next(Topology topology) {
      return partitionId;
    }

    @Override
    public boolean canMoveOn() {
      return false;
    }
  }

  /// The initial partition that a text hashes to, each time.
  record OfHash(String text) implements PartitionChoice {
    @Override
    public int next(Topology topology) {
      return new Routing(topology.initialPartitionCount()).ofCorrelationKey(text);
    }

    @Override
    public boolean canMoveOn() {
      return false;
    }
  }

  /// The one that owns the slot of a correlation key, each time. While slots move, it may redirect.
  record OfCorrelationKey(String correlationKey) implements PartitionChoice {

    @Override
    public int next(Topology topology) {
      return topology.homeOf(correlationKey);
    }

    @Override
    public boolean canMoveOn() {
      return false;
    }
  }

  /// All partitions that have a leader, each once, from the one whose turn it is. Then all over
  /// again.
  final class InTurn implements PartitionChoice {
    private final long turn;
    private final @Nullable Streak streak;
    private int tried;

    /// @param streak is told of the reply, if the command is the first of a run
    InTurn(long turn, @Nullable Streak streak) {
      this.turn = turn;
      this.streak = streak;
    }

    @Override
    public Reply.Listener observe(Reply.Listener listener) {
      return streak == null ? listener : streak.track(listener);
    }

    @Override
    public int next(Topology topology) {
      var routing = new Routing(topology.openPartitionCount());
      while (tried < routing.partitionCount()) {
        int partitionId = routing.ofTurn(turn + tried++);
        if (topology.leaderOf(partitionId) != null) return partitionId;
      }
      tried = 0;
      return NONE;
    }

    @Override
    public boolean canMoveOn() {
      return true;
    }
  }
}
