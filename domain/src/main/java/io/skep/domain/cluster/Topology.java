package io.skep.domain.cluster;

import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Zones;
import java.util.ArrayList;
import java.util.List;

/// Who leads and follows what, as far as this member knows. May be behind.
///
/// @param brokers in the order of their ids, those that are alive
/// @param clusterSize how many brokers there should be; this and the counts below are 0 while no
///   broker is known
/// @param layout `null` as long as the cluster is as it is configured
public record Topology(
    List<Broker> brokers,
    int clusterSize,
    int partitionCount,
    int replicationFactor,
    ClusterLayout layout) {

  /// Of a cluster that is as it is configured.
  public Topology(
      List<Broker> brokers, int clusterSize, int partitionCount, int replicationFactor) {
    this(brokers, clusterSize, partitionCount, replicationFactor, null);
  }

  /// Of a cluster that was changed or restored.
  public Topology(List<Broker> brokers, ClusterLayout layout) {
    this(
        brokers,
        layout.brokers().size(),
        layout.partitionCount(),
        layout.replicationFactor(),
        layout);
  }

  /// Who leads, and since which election: the same broker may lead again later without knowing what
  /// it knew before.
  public record Leadership(Broker leader, long term) {

    /// Whether the other is this very lead, whatever else became of its broker.
    public boolean isSameAs(Leadership other) {
      return other != null && other.term == term && other.leader.nodeId() == leader.nodeId();
    }

    /// Whether both are the same lead, or none is known twice; `null` stands for that.
    public static boolean areSame(Leadership one, Leadership other) {
      return one == null ? other == null : one.isSameAs(other);
    }
  }

  public static Topology unknown() {
    return new Topology(List.of(), 0, 0, 0);
  }

  /// How many partitions the cluster was created with.
  public int initialPartitionCount() {
    return layout == null ? partitionCount : layout.founding().partitions();
  }

  /// The partition that owns the slot of a correlation key or business ID. During a move, it may be
  /// the former owner.
  public int homeOf(String key) {
    var slots = new Slots(initialPartitionCount());
    return slots.owner(slots.of(key), layout == null ? partitionCount : layout.slotOwnerCount());
  }

  /// See [ClusterLayout#historyOf]. Of a key that no partition made it may be any number.
  public int historyOf(long key) {
    return layout == null ? Routing.ofKey(key) : layout.historyOf(key);
  }

  /// How many partitions take new instances, from 1 on.
  public int openPartitionCount() {
    return layout == null ? partitionCount : layout.openPartitionCount();
  }

  /// How many brokers should hold a partition.
  public int replicaCount(int partitionId) {
    return layout == null ? replicationFactor : layout.holders(partitionId).size();
  }

  /// The brokers that are alive and should hold a partition, its leader first.
  public List<Broker> holdersOf(int partitionId) {
    Broker leader = leaderOf(partitionId);
    var holders = new ArrayList<Broker>();
    for (Broker broker : brokers) {
      boolean holds =
          layout == null
              ? roleOf(broker, partitionId) != null
              : layout.holders(partitionId).contains(broker.nodeId());
      if (holds) holders.add(broker.equals(leader) ? 0 : holders.size(), broker);
    }
    return holders;
  }

  /// The leader of the highest term, or `null` if none is known.
  public Broker leaderOf(int partitionId) {
    Leadership leadership = leadershipOf(partitionId);
    return leadership == null ? null : leadership.leader();
  }

  /// Whether clients are told that a replica is healthy: it says so, and its partition has a
  /// leader.
  public boolean isHealthy(PartitionState replica) {
    return replica.healthy() && leaderOf(replica.partitionId()) != null;
  }

  /// The leader of the highest term with that term, or `null` if none is known.
  public Leadership leadershipOf(int partitionId) {
    Leadership highest = null;
    for (Broker broker : brokers) {
      PartitionState partition = broker.stateOf(partitionId);
      if (partition != null
          && partition.role() == PartitionRole.LEADER
          && (highest == null || partition.term() > highest.term())) {
        highest = new Leadership(broker, partition.term());
      }
    }
    return highest;
  }

  /// Whether nobody need wait for what was asked of a leader: it is gone, or a later election made
  /// another one leader and it does not say that it knows. One that knows refuses what waits there.
  ///
  /// @param asked the leader of that partition as it was known then
  public boolean hasLost(int partitionId, Leadership asked) {
    Broker broker = broker(asked.leader().nodeId());
    if (broker == null) return true;
    Leadership now = leadershipOf(partitionId);
    boolean replaced =
        now != null
            && now.term() > asked.term()
            && now.leader().nodeId() != asked.leader().nodeId();
    return replaced && roleOf(broker, partitionId) != PartitionRole.FOLLOWER;
  }

  /// `null` if it has not said anything of that partition.
  private static PartitionRole roleOf(Broker broker, int partitionId) {
    PartitionState state = broker.stateOf(partitionId);
    return state == null ? null : state.role();
  }

  /// The broker of this id, or `null` if it is not known.
  public Broker broker(int nodeId) {
    for (Broker broker : brokers) if (broker.nodeId() == nodeId) return broker;
    return null;
  }

  /// What clients call a broker, see [Zones#brokerId].
  public String brokerId(int nodeId) {
    return Zones.of(layout).brokerId(nodeId);
  }

  /// Whether a replica is being added or removed.
  public enum Standing {
    ACTIVE,
    JOINING,
    LEAVING
  }

  /// The standing of a broker's replica of a partition, by the step of a change that is under way.
  public Standing standingOf(int nodeId, int partitionId) {
    ChangeStep step = layout == null ? null : layout.stepOf(partitionId);
    if (step == null) return Standing.ACTIVE;
    return switch (step.operation()) {
      case PARTITION_JOIN -> step.brokerId() == nodeId ? Standing.JOINING : Standing.ACTIVE;
      case PARTITION_LEAVE -> step.brokerId() == nodeId ? Standing.LEAVING : Standing.ACTIVE;
      case PARTITION_BOOTSTRAP, PARTITION_ACTIVATE -> Standing.JOINING;
      case PARTITION_DRAIN, PARTITION_RETIRE, PARTITION_DELETE -> Standing.LEAVING;
      case BROKER_ADD,
          BROKER_REMOVE,
          PARTITION_RECONFIGURE_PRIORITY,
          SLOTS_MOVE,
          PARTITION_FORCE_RECONFIGURE ->
          Standing.ACTIVE;
    };
  }

  /// Whether the cluster consists of a single broker.
  public boolean hasOneBroker() {
    return clusterSize() == 1;
  }
}
