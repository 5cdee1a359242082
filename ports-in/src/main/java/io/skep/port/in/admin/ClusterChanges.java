package io.skep.port.in.admin;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import java.util.concurrent.CompletionStage;

/// Scales a cluster and changes its zones while it runs. Nothing here waits; what is returned fails
/// with a [ChangeException].
public interface ClusterChanges {

  /// The layout, as the leader of partition 1 has it.
  CompletionStage<LayoutRead> read();

  /// Begins a change. The brokers take its steps by themselves, also after restarts.
  ///
  /// @param isDryRun whether it is planned only
  /// @return the layout with which it begins; one without a step if nothing has to move
  CompletionStage<ClusterLayout> begin(LayoutRequest request, boolean isDryRun);

  /// Gives up the rest of the change under way, see [ClusterLayout#cancel].
  CompletionStage<ClusterLayout> cancel(long changeId);

  /// Why nothing was done.
  enum Refusal {
    /// It cannot be had.
    INVALID,
    /// Not as things are just now.
    CONFLICT,
    /// Partition 1 has not answered. The change may have begun.
    UNREACHABLE
  }

  /// The message says what to do.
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
