package io.skep.port.out;

import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replicated logs of this broker.
public interface PartitionLogs {
  /// With fewer replicas, the others are no majority without a damaged one.
  int LEAST_FOR_REPAIR = 3;

  /// Opens this broker's replica of a partition: restores the newest snapshot, applies what the log
  /// has beyond it, and takes part in elections. Returns once the replica takes part; it may still
  /// be catching up.
  ///
  /// @throws LogException if what is on disk cannot be used; the message names the file and the way
  ///   out
  PartitionLog open(Replicas partition, Replica replica);

  /// Sets the files of a damaged partition aside if the other replicas work without it. The next
  /// [#open] then fetches it from them. May wait some seconds for their leader.
  ///
  /// @return whether it has done so
  default boolean setAside(int partitionId) {
    return false;
  }

  /// Empty where nothing outlives the process: such a cluster stays as it is configured.
  default Optional<Layouts> layouts() {
    return Optional.empty();
  }

  /// Empty if the cluster cannot be recovered by force.
  default Optional<RecoveryStore> recoveries() {
    return Optional.empty();
  }

  /// What Raft has closed by itself and only a restart opens again, in words for operators; `null`
  /// if nothing. A replica that has stopped for a cause of its own, such as a disk error or a
  /// failing command, does not count: it would stop again. Does not block. From any thread.
  default @Nullable String closedRaft() {
    return null;
  }

  /// The exits before this run; none until the data directory is open. Does not block. From any
  /// thread.
  default UncleanExits uncleanExits() {
    return UncleanExits.NONE;
  }

  /// Empty if nothing outlasts this process. Only after the data directory is open.
  default Optional<PressureMarker> pressureMarker() {
    return Optional.empty();
  }
}
