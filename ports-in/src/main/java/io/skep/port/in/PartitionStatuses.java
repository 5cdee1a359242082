package io.skep.port.in;

import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.document.DocumentReport;
import io.skep.port.out.UncleanExits;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Tells what the partitions of this broker do.
public interface PartitionStatuses {

  /// One for each partition that this broker should hold, in the order of their ids; those that are
  /// not open yet are INACTIVE. Cheap, and called on any thread.
  List<PartitionReport> all();

  /// Cheap, as above.
  default DocumentReport documents() {
    return DocumentReport.NONE;
  }

  /// Cheap, as above.
  default ClockReport clock() {
    return ClockReport.NONE;
  }

  /// The replicas that are held back to protect data. Cheap, as above.
  default List<ReplicaHold> holds() {
    return List.of();
  }

  /// One for each open replica. Cheap, as above.
  default List<NodeStatus.OutboxReport> outboxes() {
    return List.of();
  }

  /// The IDs of the partitions whose log has waited too long for the disk. Cheap, as above.
  default List<Integer> withHangingDisk() {
    return List.of();
  }

  /// Why the last checkpoint of a partition failed, by ascending partition ID. Cheap, as above.
  default Map<Integer, String> checkpointFailures() {
    return Map.of();
  }

  /// See [io.skep.port.out.PartitionLogs#closedRaft]. Cheap, as above.
  default @Nullable String closedRaft() {
    return null;
  }

  /// See [io.skep.port.out.PartitionLog#stateBytes]; 0 if the replica is not open. Cheap, as above.
  default long stateBytes(int partitionId) {
    return 0;
  }

  /// This broker's node ID.
  default OptionalInt nodeId() {
    return OptionalInt.empty();
  }

  /// The exits before this run. Cheap, as above.
  default UncleanExits uncleanExits() {
    return UncleanExits.NONE;
  }

  /// See [NodeStatus#load]. Cheap, as above.
  default LoadReport load() {
    return LoadReport.NONE;
  }

  /// See [NodeStatus#processUsage]. Does not block.
  default Map<Integer, List<LoadReport.Usage>> processUsage() {
    return Map.of();
  }

  /// Whether the broker has started and the cluster has no partition for it.
  default boolean isSpare() {
    return false;
  }
}
