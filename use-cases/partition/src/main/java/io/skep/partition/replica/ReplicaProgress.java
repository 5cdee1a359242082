package io.skep.partition.replica;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.partition.log.OutcomeChecks;
import io.skep.port.out.PartitionLog;
import org.jspecify.annotations.Nullable;

/// The values that change while a replica runs, and that several of its parts read.
final class ReplicaProgress {
  /// `null` until the log is open.
  volatile PartitionLog log;

  /// The position of the last applied record.
  volatile long position;

  /// The digests of the entries applied since the last restore.
  volatile OutcomeChecks outcomes = new OutcomeChecks();

  /// The newest layout that the replica follows, `null` before the first.
  volatile @Nullable ClusterLayout layout;
}
