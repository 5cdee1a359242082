package io.skep.gateway.privacy;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.QueryRejectedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Notices a slot move during an erasure, whose searches and commands can then miss a message.
/// Nothing prevents a move, so the erasure checks afterward. Each check blocks, and fails with a
/// [io.skep.port.in.query.ReadingException] if partition 1 does not answer.
final class SlotWatch {
  private final @Nullable ClusterLayout atStart;
  private final Supplier<ClusterLayout> current;

  /// @param atStart by which the gateway routes; `null` if the cluster has never changed
  /// @param current asks partition 1, which begins each move, because gossip may be late
  SlotWatch(@Nullable ClusterLayout atStart, Supplier<ClusterLayout> current) {
    this.atStart = atStart;
    this.current = current;
  }

  /// Whether slots are moving, or may have moved since the start.
  boolean haveMoved() {
    ClusterLayout now = current.get();
    return atStart == null
        ? now.areSlotsMoving() || now.slotOwners() != 0
        : now.mayHaveMovedSlotsSince(atStart);
  }

  /// Fails with a [QueryRejectedException] if slots [#haveMoved].
  void check() {
    if (haveMoved())
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected to search all messages for the erasure, but some are moving between partitions or have just moved: try again after the cluster change");
  }
}
