package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchWork;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Runs batch operations on the partitions, in the background. Answers fail with
/// [ReadingException].
public interface Batches {
  /// So many items fit into one command.
  int MAX_ITEMS = 100_000;

  /// Begins a batch. If it has begun on some partitions only, the failure says that nobody knows
  /// what was run, and names the key.
  ///
  /// @param items of any partitions
  /// @param scope bounds what it does to each item, for as long as it runs
  /// @param caller who asks
  /// @return the key of the batch
  CompletionStage<Long> create(
      BatchWork work, List<BatchItem> items, TenantScope scope, Caller caller);

  /// Suspends a batch, has it go on or cancels it, on all partitions.
  ///
  /// @param tenantIds of the caller, for whom there are no batches that others have begun for other
  ///   tenants; empty for all tenants
  /// @param caller who asks
  CompletionStage<Void> change(
      long batchKey, BatchStatus status, List<String> tenantIds, Caller caller);
}
