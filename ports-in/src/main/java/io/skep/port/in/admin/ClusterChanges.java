package io.skep.port.in.admin;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import java.util.concurrent.CompletionStage;

/// Scales a running cluster and changes its zones. No method blocks. The returned stages fail with
/// a [ChangeException].
public interface ClusterChanges {

  /// Reads the cluster layout from the leader of partition 1.
  CompletionStage<LayoutRead> read();

  /// Starts a change. The brokers execute its steps on their own, and continue after restarts.
  ///
  /// @param isDryRun whether to only plan the change
  /// @return the layout at the start of the change; it has no steps if nothing has to move
  CompletionStage<ClusterLayout> begin(LayoutRequest request, boolean isDryRun);

  /// Cancels the remaining steps of the change in progress, see [ClusterLayout#cancel].
  CompletionStage<ClusterLayout> cancel(long changeId);

  /// Why a request was refused.
  enum Refusal {
    /// The requested layout is not possible.
    INVALID,
    /// The request conflicts with the current state of the cluster.
    CONFLICT,
    /// Partition 1 has not answered. The change may have begun.
    UNREACHABLE
  }

  /// A request to read or change the layout has failed. The message says what to do.
  final class ChangeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Refusal refusal;

    public ChangeException(Refusal refusal, String message) {
      super(message);
      this.refusal = refusal;
    }

    public Refusal refusal() {
      return refusal;
    }
  }
}
