package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.kernel.permission.Permissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Events of batch operations. Each event has the key of the batch.
public sealed interface BatchEvent extends Event {

  /// There is one to be dealt with.
  ///
  /// @param tenantIds whose things it may deal with; empty for all tenants
  /// @param username who has asked for it, empty if that is not known
  /// @param atMs see [io.skep.domain.engine.Turn#startTimeMs]
  /// @param audited see [io.skep.domain.engine.Sender#audited]
  record BatchCreated(
      long key,
      BatchWork work,
      List<BatchItem> items,
      List<String> tenantIds,
      String username,
      long atMs,
      @Nullable Permissions permissions,
      boolean isClient,
      int audited)
      implements BatchEvent {}

  /// A batch is this far. Only a [survey][io.skep.domain.engine.EngineSurvey] tells it: the state
  /// counts the items that have failed, and does not know which they are.
  record BatchFound(long key, RunningBatch batch) implements BatchEvent {}

  /// An item was dealt with.
  ///
  /// @param failure why nothing was done, empty if it was
  /// @param done how many items of this partition are done by now, without failure
  /// @param failed how many have failed
  record BatchItemEnded(
      long key, BatchType type, BatchItem item, String failure, int done, int failed)
      implements BatchEvent {}

  /// A batch has a new status.
  ///
  /// @param left items that are not dealt with if it was ended early, else empty
  record BatchChanged(long key, BatchStatus status, List<BatchItem> left) implements BatchEvent {}
}
