package io.skep.port.in;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import java.time.Duration;
import java.util.List;

/// How a broker runs its partitions.
///
/// @param nodeId of this broker: 0 to the cluster size minus 1, or that of a broker in a zone
/// @param distribution which broker holds what
/// @param limit how many commands of clients a partition may have that are not answered
/// @param residentLimit how many process instances, messages and subscriptions to messages a
///   partition may keep in memory at most that are not in use, 0 or more
/// @param acceptChangedOutcomes whether to go on where a log entry does something else than it did
///   when it was written
/// @param skippedCommands the commands in the logs that the operator has chosen not to run
/// @param drainTimeout how long a stop waits for what is in flight
/// @param globalListeners who listens to the tasks for people of all processes; what counts is what
///   the leader of partition 1 has here
/// @param uniqueBusinessIds whether only one running instance of a process may have a business id;
///   what counts is what the leader of partition 1 has here
/// @param resolvesGroupNames whether candidate groups may be given by name; what counts is what the
///   leader of partition 1 has here
/// @param transferBytesPerSecond see [TransferLimit#bytesPerSecond]
/// @param stepLimits how many steps of a scaling change this broker lets run at once
/// @param safeMode whether each partition enters safe mode when this broker leads it
public record PartitionSettings(
    int nodeId,
    int clusterSize,
    int partitionCount,
    int replicationFactor,
    PartitionDistribution distribution,
    LimitSettings limit,
    int residentLimit,
    boolean acceptChangedOutcomes,
    List<CommandPlace> skippedCommands,
    Duration drainTimeout,
    List<GlobalListener> globalListeners,
    boolean uniqueBusinessIds,
    boolean resolvesGroupNames,
    long transferBytesPerSecond,
    StepLimits stepLimits,
    boolean safeMode) {

  /// So many instances take about 40 MB. If more are on their way at once, each is stored and read
  /// back.
  public static final int RESIDENT_LIMIT = 20_000;

  /// How many partitions a broker holds if they are spread evenly, 1 or more. With zones, the
  /// number in the zone whose brokers hold the most.
  public long replicasPerBroker() {
    long replicas = (long) partitionCount * replicationFactor;
    long most = Math.ceilDiv(replicas, clusterSize);
    for (Zone zone : distribution.zones().all()) {
      long inZone = (long) partitionCount * zone.replicas();
      most = Math.max(most, Math.ceilDiv(inZone, zone.members().size()));
    }
    return most;
  }
}
