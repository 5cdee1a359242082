package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchChanged;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchCreated;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.ActorType;
import io.skep.domain.view.value.BatchOperationItemState;
import io.skep.domain.view.value.BatchOperationState;
import io.skep.domain.view.value.BatchOperationType;
import java.util.List;

/// Indexes batch operations and their items. Each partition knows its own part of an operation.
record BatchItems(Batch batch) {
  private static final Entity OPERATION = Entity.BATCH_OPERATION;
  private static final Entity ITEM = Entity.BATCH_OPERATION_ITEM;

  void apply(BatchEvent event, long timeMs) {
    switch (event) {
      case BatchCreated created -> create(created, timeMs);
      case BatchEvent.BatchFound(_, RunningBatch running) -> find(running);
      case BatchEvent.BatchScopeUpdated _ -> {}
      case BatchItemEnded ended -> end(ended, timeMs);
      case BatchChanged(long key, BatchStatus status, var left) -> {
        Row row =
            batch
                .change(OPERATION, key)
                .set(BatchOperationFields.STATE, BatchOperationState.of(status));
        if (status.isFinal()) row.set(BatchOperationFields.END_DATE, timeMs);
        for (BatchItem each : left)
          batch
              .change(ITEM, id(key, each))
              .set(BatchOperationItemFields.STATE, BatchOperationItemState.CANCELED)
              .set(BatchOperationItemFields.PROCESSED_DATE, timeMs);
      }
    }
  }

  private void create(BatchCreated created, long timeMs) {
    var type = BatchOperationType.of(created.work().type());
    Row row = batch.begin(OPERATION, created.key());
    if (!created.tenantIds().isEmpty())
      row.set(BatchOperationFields.TENANT_IDS, created.tenantIds());
    if (created.work().isErasure()) row.set(BatchOperationFields.IS_ERASURE, true);
    if (!created.work().description().isEmpty())
      row.set(BatchOperationFields.DESCRIPTION, created.work().description());
    if (!created.username().isEmpty())
      row.set(
              BatchOperationFields.ACTOR_TYPE,
              created.isClient() ? ActorType.CLIENT : ActorType.USER)
          .set(BatchOperationFields.ACTOR_ID, created.username());
    row.set(BatchOperationFields.BATCH_OPERATION_TYPE, type)
        .set(BatchOperationFields.STATE, BatchOperationState.ACTIVE)
        .setTime(BatchOperationFields.START_DATE, timeMs)
        .set(BatchOperationFields.OPERATIONS_TOTAL_COUNT, created.items().size())
        // These would be failures of a partition as a whole; here only items fail.
        .set(BatchOperationFields.ERRORS, "[]")
        .set(BatchOperationFields.OPERATIONS_FAILED_COUNT, 0)
        .set(BatchOperationFields.OPERATIONS_COMPLETED_COUNT, 0);
    boolean isOfTimers =
        type == BatchOperationType.RESCHEDULE_TIMER || type == BatchOperationType.TRIGGER_TIMER;
    for (BatchItem each : created.items()) {
      Row item =
          batch
              .begin(ITEM, id(created.key(), each))
              .set(BatchOperationItemFields.ITEM_KEY, each.key())
              .set(BatchOperationItemFields.BATCH_OPERATION_KEY, created.key())
              .set(BatchOperationItemFields.OPERATION_TYPE, type)
              .set(BatchOperationItemFields.STATE, BatchOperationItemState.ACTIVE);
      // A start timer has no instance.
      if (!isOfTimers || each.key() != each.processInstanceKey())
        item.set(BatchOperationItemFields.PROCESS_INSTANCE_KEY, each.processInstanceKey());
    }
  }

  /// Indexes a running operation that a survey has found. Its processed items are omitted if some
  /// failed and others succeeded, because their individual results are unknown.
  private void find(RunningBatch running) {
    long key = running.key();
    boolean isMixed = running.done() > 0 && running.failed() > 0;
    List<BatchItem> known = isMixed ? running.left() : running.items();
    create(
        new BatchCreated(
            key,
            running.work(),
            known,
            running.tenantIds(),
            running.username(),
            0,
            null,
            running.isClient(),
            0),
        running.startedAtMs());
    batch
        .change(OPERATION, key)
        .set(
            BatchOperationFields.STATE,
            running.isSuspended() ? BatchOperationState.SUSPENDED : BatchOperationState.ACTIVE)
        .set(BatchOperationFields.OPERATIONS_TOTAL_COUNT, running.items().size())
        .set(BatchOperationFields.OPERATIONS_FAILED_COUNT, running.failed())
        .set(BatchOperationFields.OPERATIONS_COMPLETED_COUNT, running.done());
    var state =
        running.failed() > 0 ? BatchOperationItemState.FAILED : BatchOperationItemState.COMPLETED;
    for (BatchItem each : known.subList(0, known.size() - running.left().size()))
      batch.change(ITEM, id(key, each)).set(BatchOperationItemFields.STATE, state);
  }

  private void end(BatchItemEnded ended, long timeMs) {
    boolean isDone = ended.failure().isEmpty();
    batch
        .change(OPERATION, ended.key())
        .set(BatchOperationFields.OPERATIONS_FAILED_COUNT, ended.failed())
        .set(BatchOperationFields.OPERATIONS_COMPLETED_COUNT, ended.done());
    Row row =
        batch
            .change(ITEM, id(ended.key(), ended.item()))
            .set(
                BatchOperationItemFields.STATE,
                isDone ? BatchOperationItemState.COMPLETED : BatchOperationItemState.FAILED)
            .set(BatchOperationItemFields.PROCESSED_DATE, timeMs);
    if (!isDone) row.set(BatchOperationItemFields.ERROR_MESSAGE, ended.failure());
    if (isDone && ended.type() == BatchType.DELETE_PROCESS_INSTANCE)
      batch.delete(Removal.Kind.PROCESS_INSTANCE, ended.item().key());
    if (isDone && ended.type() == BatchType.DELETE_DECISION_INSTANCE) {
      batch.remove(Entity.DECISION_INSTANCE, ended.item().key());
      batch.delete(Removal.Kind.DECISION_INSTANCE, ended.item().key());
    }
  }

  /// Hashes both keys, because one entity may be an item of several batch operations. A collision
  /// is practically impossible.
  private static long id(long batchKey, BatchItem item) {
    return (batchKey * 0x9E3779B97F4A7C15L ^ item.key() * 0xC2B2AE3D27D4EB4FL) >>> 1;
  }
}
