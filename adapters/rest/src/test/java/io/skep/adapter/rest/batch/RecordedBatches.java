package io.skep.adapter.rest.batch;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Notes the batches that are begun, and gives each the key 7.
public record RecordedBatches(List<Begun> begun) implements Batches {
  public record Begun(BatchWork work, List<BatchItem> items) {}

  @Override
  public CompletionStage<Long> create(
      BatchWork work, List<BatchItem> items, TenantScope scope, Caller caller) {
    begun.add(new Begun(work, items));
    return CompletableFuture.completedFuture(7L);
  }

  @Override
  public CompletionStage<Void> change(
      long batchKey, BatchStatus status, List<String> tenantIds, Caller caller) {
    throw new UnsupportedOperationException();
  }
}
