package io.skep.port.in;

import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.protocol.ErasureReport;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.port.in.document.DocumentReport;
import io.skep.port.out.UncleanExits;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// How this process is.
public interface NodeStatus {

  /// Whether the start is through. Once true it stays true.
  Report startup();

  /// Whether it can serve.
  Report readiness();

  /// Whether a load balancer should send clients to its gateway. Unlike a broker's [#readiness], it
  /// fails again while the gateway is cut off from all leaders.
  default Report serving() {
    return readiness();
  }

  /// Whether every part of it is well.
  Report health();

  /// Whether it makes sense to let it run on.
  Report liveness();

  /// What each of this broker's partitions does; empty on a gateway.
  List<PartitionReport> partitions();

  /// This broker's replicas that are held back to protect data; empty on a gateway.
  default List<ReplicaHold> holds() {
    return List.of();
  }

  /// How many links from or to this node are broken although both ends are running. Each direction
  /// counts.
  default int brokenLinks() {
    return 0;
  }

  /// One for each open replica of this broker; empty on a gateway.
  default List<OutboxReport> outboxes() {
    return List.of();
  }

  /// Whether this broker's Raft server or one of its groups has closed, so that it needs a restart;
  /// `false` on a gateway.
  default boolean hasClosedRaft() {
    return false;
  }

  /// The size of a partition's state in this broker's newest checkpoint, in bytes; 0 if there is
  /// none.
  default long stateBytes(int partitionId) {
    return 0;
  }

  /// This broker's node ID; empty on a gateway.
  default OptionalInt nodeId() {
    return OptionalInt.empty();
  }

  /// This broker's exits before this run; none on a gateway.
  default UncleanExits uncleanExits() {
    return UncleanExits.NONE;
  }

  /// This broker's heap, holds, stalls and safe mode; nothing on a gateway.
  default LoadReport load() {
    return LoadReport.NONE;
  }

  /// The usage of all processes, by the IDs of the partitions that this broker leads.
  default Map<Integer, List<LoadReport.Usage>> processUsage() {
    return Map.of();
  }

  /// The disks that are watched; empty on a gateway.
  List<DiskReport> disks();

  /// This broker's copies of documents; none on a gateway.
  default DocumentReport documents() {
    return DocumentReport.NONE;
  }

  /// This broker's clock; a gateway reports no problem.
  default ClockReport clock() {
    return ClockReport.NONE;
  }

  /// @param checks in a fixed order; the report is good if all of them are
  record Report(List<Check> checks) {
    public boolean isUp() {
      return checks.stream().allMatch(Check::isUp);
    }

    /// The same with more checks behind these.
    public Report and(List<Check> more) {
      return new Report(Stream.concat(checks.stream(), more.stream()).toList());
    }
  }

  /// @param name in camel case
  /// @param detail says what is missing, empty if nothing is
  record Check(String name, boolean isUp, String detail) {
    /// Returns the check `guards` if there is a problem. It is down only on a node that is not
    /// accepted, because restarting this node would not correct another one.
    public static List<Check> ofGuards(RequirementStatus guards) {
      return guards.problem().isEmpty()
          ? List.of()
          : List.of(new Check("guards", guards.isAccepted(), guards.problem()));
    }
  }

  /// @param role LEADER, FOLLOWER or INACTIVE
  /// @param healthy whether this broker's replica is well
  /// @param served whether commands can be run: here, or by another broker that leads and that this
  ///   replica has caught up with since its start. A lack of disk space for commands does not count
  /// @param history of this broker's replica; `null` if that is not open
  /// @param erasure `null` if the replica knows of none
  record PartitionReport(
      int partitionId,
      String role,
      long term,
      long processedPosition,
      long committedIndex,
      long appliedIndex,
      long snapshotIndex,
      boolean healthy,
      boolean served,
      HistoryStatus history,
      ErasureReport erasure) {}

  /// The oldest message of a partition that another partition has not acknowledged.
  ///
  /// @param receiverId the partition that it is for; 0 if there is none, as on a follower
  /// @param ageMs how long it has waited on this leader; 0 if there is none
  /// @param waitingInstances how many process instances wait for the answer to such a message
  record OutboxReport(int partitionId, int receiverId, long ageMs, int waitingInstances) {}

  /// @param freeBytes as of the last look
  /// @param processingBytes how much must be free for commands to be taken
  /// @param replicationBytes how much must be free for what leaders send to be taken
  record DiskReport(
      String directory,
      long freeBytes,
      long processingBytes,
      long replicationBytes,
      boolean enoughToProcess,
      boolean enoughToReplicate) {}
}
