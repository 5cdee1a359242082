package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.kernel.permission.Permissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Events of batch operations. Each event has the key of the batch.
public sealed interface BatchEvent extends Event {

  /// A batch was created.
  ///
  /// @param tenantIds the tenants whose items it may change; empty for all tenants
  /// @param username of its creator, empty if unknown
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

  /// The current progress of a batch. Only a [survey][io.skep.domain.engine.EngineSurvey] emits
  /// this event: the state counts the failed items, but does not record which ones failed.
  record BatchFound(long key, RunningBatch batch) implements BatchEvent {}

  /// The next item has set the batch's variable in a scope.
  record BatchScopeUpdated(long key, UpdatedScope scope) implements BatchEvent {}

  /// An item was processed.
  ///
  /// @param failure why the item failed, empty if it succeeded
  /// @param done how many items of this partition have succeeded so far
  /// @param failed how many have failed
  record BatchItemEnded(
      long key, BatchType type, BatchItem item, String failure, int done, int failed)
      implements BatchEvent {}

  /// A batch has a new status.
  ///
  /// @param left the unprocessed items if the batch was canceled, else empty
  record BatchChanged(long key, BatchStatus status, List<BatchItem> left) implements BatchEvent {}
}
