package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchWork;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Creates and controls batch operations, which the partitions run in the background. The returned
/// stages fail with a [ReadingException].
public interface Batches {
  /// The most items that fit into one command.
  int MAX_ITEMS = 100_000;

  /// Starts a batch operation. If it has started on only some partitions, the failure says that the
  /// outcome is unknown, and names the key.
  ///
  /// @param items may belong to any partitions
  /// @param scope restricts what the batch may do to each item, for as long as it runs
  /// @return the key of the batch
  CompletionStage<Long> create(
      BatchWork work, List<BatchItem> items, TenantScope scope, Caller caller);

  /// Suspends, resumes or cancels a batch operation on all partitions.
  ///
  /// @param tenantIds the caller's tenants, empty for all. A batch that another caller has started
  ///   for other tenants is not found
  CompletionStage<Void> change(
      long batchKey, BatchStatus status, List<String> tenantIds, Caller caller);
}
