package io.skep.domain.engine.operation.batch;

import java.util.Comparator;

/// One item of a batch operation.
///
/// @param key of the process instance, incident, job or timer; for a decision, its ID in the
///   history of the same partition
/// @param processInstanceKey determines the item's partition; equals `key` for start timers and for
///   decisions that were evaluated outside a process
public record BatchItem(long key, long processInstanceKey) {
  /// The order in which a variable update processes its items.
  public static final Comparator<BatchItem> BY_INSTANCE =
      Comparator.comparingLong(BatchItem::processInstanceKey).thenComparingLong(BatchItem::key);
}
