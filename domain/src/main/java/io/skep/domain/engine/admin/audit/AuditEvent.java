package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.audit.Context;
import org.jspecify.annotations.Nullable;

/// An entry of the audit log. It is stored only in the history, not in the engine's state.
///
/// @param batchKey the batch operation that the entry targets or is an item of; 0 if there is none
/// @param batchType `null` if there is no batch operation, or its type is unknown
public record AuditEvent(
    Attempt attempt, Context context, long batchKey, @Nullable BatchType batchType)
    implements Event {
  @Override
  public long key() {
    return -1;
  }
}
