package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Orders the steps that move one partition in a cluster with zones, so that no zone temporarily
/// gets a majority that it has neither before nor after the move.
final class ZoneMove {
  private final int partitionId;
  private final Zones zones;
  private final List<Replica> members;
  private final List<Replica> joining;
  private final List<Replica> leaving;
  private final List<ChangeStep> steps = new ArrayList<>();

  private ZoneMove(Replicas now, Replicas wanted, Zones zones) {
    this.zones = zones;
    partitionId = now.partitionId();
    members = new ArrayList<>(now.members());
    joining = new ArrayList<>(wanted.members());
    joining.removeIf(member -> now.nodeIds().contains(member.nodeId()));
    leaving = new ArrayList<>(now.members());
    leaving.removeIf(member -> wanted.nodeIds().contains(member.nodeId()));
  }

  /// The steps from one set of members to another.
  ///
  /// @param zones of all brokers that stay or leave
  /// @param brokers the node IDs of the cluster after the change
  static List<ChangeStep> steps(Replicas now, Replicas wanted, Zones zones, List<Integer> brokers) {
    var move = new ZoneMove(now, wanted, zones);
    // Brokers that leave the cluster go first: they may be dead.
    move.plan(
        Comparator.comparing((Replica member) -> brokers.contains(member.nodeId()))
            .thenComparingLong(member -> -move.share(member)));
    if (!move.members.containsAll(wanted.members()))
      move.steps.add(
          new ChangeStep(
              Operation.PARTITION_RECONFIGURE_PRIORITY, move.partitionId, -1, wanted.members()));
    return move.steps;
  }

  private void plan(Comparator<Replica> leavingOrder) {
    // Within a zone, one replica is replaced at a time.
    for (Replica added : List.copyOf(joining)) {
      Optional<Replica> replaced =
          leaving.stream().filter(member -> areTogether(member, added)).min(leavingOrder);
      if (replaced.isEmpty()) continue;
      join(added);
      leave(replaced.get());
    }
    while (!joining.isEmpty())
      join(Collections.min(joining, Comparator.comparingLong(this::share)));
    while (!leaving.isEmpty()) leave(Collections.min(leaving, leavingOrder));
  }

  /// How many of the current members are in the zone of a replica.
  private long share(Replica replica) {
    return members.stream().filter(member -> areTogether(member, replica)).count();
  }

  private boolean areTogether(Replica one, Replica other) {
    return Objects.equals(zones.zoneOf(one.nodeId()), zones.zoneOf(other.nodeId()));
  }

  private void join(Replica replica) {
    joining.remove(replica);
    members.add(replica);
    add(Operation.PARTITION_JOIN, replica);
  }

  private void leave(Replica replica) {
    leaving.remove(replica);
    members.remove(replica);
    add(Operation.PARTITION_LEAVE, replica);
  }

  private void add(Operation operation, Replica replica) {
    steps.add(new ChangeStep(operation, partitionId, replica.nodeId(), List.copyOf(members)));
  }
}
