package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.batch.BatchEvent;
import io.skep.domain.engine.batch.BatchEvent.BatchChanged;
import io.skep.domain.engine.batch.BatchEvent.BatchCreated;
import io.skep.domain.engine.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.Entity;
import java.util.Map;

/// Batch operations and what they deal with. Each partition knows its own part of one.
final class BatchItems {
  private static final Entity OPERATION = Entity.BATCH_OPERATION;
  private static final Entity ITEM = Entity.BATCH_OPERATION_ITEM;

  private static final Map<BatchType, Integer> TYPES =
      Choice.ofAll(OPERATION, "batchOperationType", BatchType.class, Enum::name);
  private static final Map<BatchStatus, Integer> STATES =
      Choice.ofAll(OPERATION, "state", BatchStatus.class, Enum::name);
  private static final int ACTOR_USER = Choice.of(OPERATION, "actorType", "USER");
  private static final int ITEM_ACTIVE = Choice.of(ITEM, "state", "ACTIVE");
  private static final int ITEM_COMPLETED = Choice.of(ITEM, "state", "COMPLETED");
  private static final int ITEM_CANCELED = Choice.of(ITEM, "state", "CANCELED");
  private static final int ITEM_FAILED = Choice.of(ITEM, "state", "FAILED");

  private final Batch batch;

  BatchItems(Batch batch) {
    this.batch = batch;
  }

  private static int operation(String name) {
    return Table.of(OPERATION).column(name);
  }

  private static int item(String name) {
    return Table.of(ITEM).column(name);
  }

  void apply(BatchEvent event, long timeMs) {
    switch (event) {
      case BatchCreated created -> create(created, timeMs);
      case BatchItemEnded ended -> end(ended, timeMs);
      case BatchChanged(long key, BatchStatus status, var left) -> {
        Row row = batch.change(OPERATION, key).set(operation("state"), STATES.get(status));
        if (status.isFinal()) row.set(operation("endDate"), timeMs);
        for (BatchItem each : left)
          batch
              .change(ITEM, id(key, each))
              .set(item("state"), ITEM_CANCELED)
              .set(item("processedDate"), timeMs);
      }
    }
  }

  private void create(BatchCreated created, long timeMs) {
    int type = TYPES.get(created.work().type());
    Row row = batch.begin(OPERATION, created.key());
    if (!created.tenantIds().isEmpty())
      row.set(operation("tenantIds"), new String(JsonArray.ofTexts(created.tenantIds()), UTF_8));
    if (!created.username().isEmpty())
      row.set(operation("actorType"), ACTOR_USER).set(operation("actorId"), created.username());
    row.set(operation("batchOperationType"), type)
        .set(operation("state"), STATES.get(BatchStatus.ACTIVE))
        .set(operation("startDate"), timeMs)
        .set(operation("operationsTotalCount"), created.items().size())
        .set(operation("operationsFailedCount"), 0)
        .set(operation("operationsCompletedCount"), 0);
    for (BatchItem each : created.items()) {
      batch
          .begin(ITEM, id(created.key(), each))
          .set(item("itemKey"), each.key())
          .set(item("batchOperationKey"), created.key())
          .set(item("operationType"), type)
          .set(item("state"), ITEM_ACTIVE)
          .set(item("processInstanceKey"), each.processInstanceKey());
    }
  }

  private void end(BatchItemEnded ended, long timeMs) {
    boolean isDone = ended.failure().isEmpty();
    batch
        .change(OPERATION, ended.key())
        .set(operation("operationsFailedCount"), ended.failed())
        .set(operation("operationsCompletedCount"), ended.done());
    Row row =
        batch
            .change(ITEM, id(ended.key(), ended.item()))
            .set(item("state"), isDone ? ITEM_COMPLETED : ITEM_FAILED)
            .set(item("processedDate"), timeMs);
    if (!isDone) row.set(item("errorMessage"), ended.failure());
    // As one that ended long ago it goes with all that belongs to it.
    if (isDone && ended.type() == BatchType.DELETE_PROCESS_INSTANCE) {
      batch
          .change(Entity.PROCESS_INSTANCE, ended.item().key())
          .set(Table.of(Entity.PROCESS_INSTANCE).column("endDate"), 0);
      batch.delete(Removal.Kind.PROCESS_INSTANCE, ended.item().key());
    }
    if (isDone && ended.type() == BatchType.DELETE_DECISION_INSTANCE) {
      batch.remove(Entity.DECISION_INSTANCE, ended.item().key());
      batch.delete(Removal.Kind.DECISION_INSTANCE, ended.item().key());
    }
  }

  /// One thing may be an item of several batches. That two of these numbers are the same is as good
  /// as impossible.
  private static long id(long batchKey, BatchItem item) {
    return (batchKey * 0x9E3779B97F4A7C15L ^ item.key() * 0xC2B2AE3D27D4EB4FL) >>> 1;
  }
}
