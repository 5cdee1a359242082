package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.audit.Context;
import org.jspecify.annotations.Nullable;

/// An entry of the audit log. Only the history keeps it.
///
/// @param batchKey of the batch operation that it is about or an item of; 0 if there is none
/// @param batchType `null` if there is no batch operation, or its type is not known
public record AuditEvent(
    Attempt attempt, Context context, long batchKey, @Nullable BatchType batchType)
    implements Event {
  @Override
  public long key() {
    return -1;
  }
}
