package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.Cluster.Broker;
import java.time.Duration;

/// For tests in which a stalled machine must not cause an election.
final class ElectionTimeouts {
  private ElectionTimeouts() {}

  /// Makes a running broker wait an hour for its leader, or as the leader for its majority.
  static void disable(Broker broker) throws ReflectiveOperationException {
    var group = RatisPartitionLog.class.getDeclaredField("group");
    group.setAccessible(true);
    ((RatisGroup) group.get(broker.log())).prolongTimeouts(Duration.ofHours(1)::toMillis);
  }
}
