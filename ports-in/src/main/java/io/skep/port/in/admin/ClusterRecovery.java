package io.skep.port.in.admin;

import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.cluster.layout.RecoveryPlan;
import java.util.concurrent.CompletionStage;

/// Makes the surviving brokers the cluster, without a majority in any partition.
public interface ClusterRecovery {
  /// Removes brokers that are unreachable. Does not wait. Once begun, the survivors finish the
  /// recovery by themselves, also after restarts.
  ///
  /// @param request may only remove brokers or a zone
  /// @param isDryRun whether it is planned only
  /// @return fails with a [ClusterChanges.ChangeException]
  CompletionStage<RecoveryPlan> recover(LayoutRequest request, boolean isDryRun);
}
