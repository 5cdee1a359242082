package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.layout.RecoveryOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A call for a forced recovery. The caller chooses the broker, which needs no leader to answer. A
/// broker that is too old for it refuses it as malformed.
public sealed interface RecoveryCall extends PartitionRequest {
  @Override
  default Destination destination() {
    throw new IllegalArgumentException(
        "Expected a client's command for one partition, but it is " + getClass().getSimpleName());
  }

  /// Asks the first survivor to coordinate a recovery. Answered with [QueryResult.RecoveryPlanned].
  ///
  /// @param survivors node IDs, ascending
  record RecoverCluster(List<Integer> survivors, boolean isDryRun) implements RecoveryCall {}

  /// Asks a broker where its logs end. Answered with [QueryResult.SurvivorFound].
  ///
  /// @param order the broker first stores it and closes its replicas; `null` to change nothing
  record SurveySurvivor(@Nullable RecoveryOrder order) implements RecoveryCall {}
}
