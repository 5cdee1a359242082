package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.Routing;
import io.skep.domain.encoding.Numbered;
import java.util.List;

/// One idempotent step of a [ClusterChange].
///
/// @param partitionId 0 if the step concerns only a broker
/// @param brokerId -1 if the step concerns only a partition
/// @param members of the partition after the step; empty if they do not change
public record ChangeStep(
    Operation operation, int partitionId, int brokerId, List<Replica> members) {

  /// The kinds of steps, named as in the monitoring API.
  public enum Operation implements Numbered {
    BROKER_ADD(1),
    BROKER_REMOVE(2),
    /// A broker gets a replica, which votes once it has caught up.
    PARTITION_JOIN(3),
    /// A replica loses its vote, and is deleted.
    PARTITION_LEAVE(4),
    PARTITION_RECONFIGURE_PRIORITY(5),
    /// A new partition elects its first leader.
    PARTITION_BOOTSTRAP(6),
    /// The other partitions learn of the new partition, and it receives all deployments.
    PARTITION_ACTIVATE(7),
    /// The partition gets no new instances, and waits for its running instances to end.
    PARTITION_DRAIN(8),
    /// The partition permanently refuses instances, and waits for its outbox and its exporters.
    PARTITION_RETIRE(9),
    /// The other partitions forget it, and its replicas are deleted.
    PARTITION_DELETE(10),
    /// The slots of correlation keys and business IDs are spread over the partitions from 1 to the
    /// one that the step names.
    SLOTS_MOVE(11),
    /// The partitions have only their surviving replicas, and reconcile. See [Recovery].
    PARTITION_FORCE_RECONFIGURE(12);

    private final int number;

    Operation(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  static ChangeStep ofBroker(Operation operation, int brokerId) {
    return new ChangeStep(operation, 0, brokerId, List.of());
  }

  static ChangeStep ofPartition(Operation operation, int partitionId) {
    return new ChangeStep(operation, partitionId, -1, List.of());
  }

  /// The partition whose leader takes the step.
  public int takenBy() {
    return switch (operation) {
      case PARTITION_JOIN,
          PARTITION_LEAVE,
          PARTITION_BOOTSTRAP,
          PARTITION_DRAIN,
          PARTITION_RETIRE ->
          partitionId;
      case BROKER_ADD,
          BROKER_REMOVE,
          PARTITION_RECONFIGURE_PRIORITY,
          PARTITION_ACTIVATE,
          PARTITION_DELETE,
          SLOTS_MOVE,
          PARTITION_FORCE_RECONFIGURE ->
          Routing.DEPLOYMENT_PARTITION;
    };
  }

  /// Whether no other step may run at the same time. Only steps that change the replicas of one
  /// partition may.
  public boolean runsAlone() {
    return operation != Operation.PARTITION_JOIN
        && operation != Operation.PARTITION_LEAVE
        && operation != Operation.PARTITION_RECONFIGURE_PRIORITY;
  }

  /// Returns a human-readable description.
  public String describe() {
    return describe(Zones.NONE);
  }

  /// Returns a human-readable description, with the broker's name in these zones.
  public String describe(Zones zones) {
    if (operation == Operation.SLOTS_MOVE)
      return operation
          + (partitionId == 1 ? ", to partition 1" : ", to partitions 1 to " + partitionId);
    return operation
        + (partitionId > 0 ? ", partition " + partitionId : "")
        + (brokerId >= 0 ? ", broker " + zones.brokerId(brokerId) : "");
  }
}
