package io.skep.port.in.admin;

import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.cluster.layout.RecoveryPlan;
import java.util.concurrent.CompletionStage;

/// Forces a recovery: forms the cluster from the surviving brokers, without needing a majority in
/// any partition.
public interface ClusterRecovery {
  /// Removes unreachable brokers. Does not block. Once the recovery has begun, the survivors finish
  /// it on their own, even after restarts.
  ///
  /// @param request may only remove brokers or a zone
  /// @param isDryRun whether to only plan the recovery
  /// @return fails with a [ClusterChanges.ChangeException]
  CompletionStage<RecoveryPlan> recover(LayoutRequest request, boolean isDryRun);
}
