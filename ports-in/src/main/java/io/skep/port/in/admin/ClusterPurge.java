package io.skep.port.in.admin;

import io.skep.port.in.admin.ClusterClock.NotAllowedException;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import java.util.concurrent.CompletionStage;

/// Empties the cluster between tests.
public interface ClusterPurge {

  /// Deletes the definitions, instances, messages, timers and history of all partitions.
  ///
  /// @return the number of this change, 1 or more, once it is done; fails with
  ///   [NotAllowedException] or with [UnreachableException]
  CompletionStage<Long> purge();

  /// Changes nothing, and fails with [NotAllowedException] if [#purge] would.
  CompletionStage<Void> tryOut();

  /// The number of the last change that was completed through this process, 0 if there was none.
  long lastCompletedChangeId();

  /// When that change was completed, epoch milliseconds by the machine's clock; 0 if there was
  /// none.
  long lastCompletedAtMs();
}
