package io.skep.domain.engine.admin.history;

import io.skep.domain.engine.Event;
import java.util.List;

/// Events that maintain the history, as opposed to events of processes. Keys are always -1.
public sealed interface HistoryEvent extends Event {
  /// The rows that an [Expiry] selects are dropped.
  record HistoryExpired(long key, Expiry expiry) implements HistoryEvent {}

  /// The root instances that ended before a time, in epoch milliseconds, form a segment.
  record SegmentClosed(long key, long beforeMs) implements HistoryEvent {}

  /// This partition has taken over rows of a removed partition.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record HistoryAdopted(long key, byte[] rows) implements HistoryEvent {}

  /// An erasure deletes these messages.
  record MessagesErased(long key, List<Long> messageKeys) implements HistoryEvent {}
}
