package io.skep.gateway.batch;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.port.in.Batches;
import io.skep.port.in.InstanceDeletion;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Deletes one ended instance by a batch operation, and polls for a limited time until it is gone.
final class InstanceDeletionUseCase implements InstanceDeletion {
  private static final BatchWork WORK = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
  private static final long PAUSE_MS = 20;
  private static final int LOOKS = 250;

  private final BatchSelection selection;
  private final Batches batches;
  private final Scheduler scheduler;

  @Inject
  InstanceDeletionUseCase(BatchSelection selection, Batches batches, Scheduler scheduler) {
    this.selection = selection;
    this.batches = batches;
    this.scheduler = scheduler;
  }

  @Override
  public CompletionStage<Void> delete(TenantScope scope, Caller caller, long processInstanceKey) {
    return selection
        .endedInstance(scope, processInstanceKey)
        .thenCompose(items -> batches.create(WORK, items, scope, caller))
        .thenCompose(
            _ -> {
              var gone = new CompletableFuture<Void>();
              look(scope, processInstanceKey, LOOKS, gone);
              return gone;
            });
  }

  /// The batch is in the log, so a search that fails is no failure of the deletion.
  private void look(TenantScope scope, long key, int left, CompletableFuture<Void> gone) {
    selection
        .endedInstance(scope, key)
        .whenComplete(
            (_, failure) -> {
              if (failure != null || left == 0) gone.complete(null);
              else scheduler.schedule(PAUSE_MS, () -> look(scope, key, left - 1, gone));
            });
  }
}
