package io.skep.domain.engine.admin.history;

import io.skep.domain.engine.Event;
import java.util.List;

/// Events that change the history, other than those of processes. Keys are always -1.
public sealed interface HistoryEvent extends Event {
  /// Rows are gone.
  record HistoryExpired(long key, Expiry expiry) implements HistoryEvent {}

  /// The root instances that ended before a time, in epoch milliseconds, form a segment.
  record SegmentClosed(long key, long beforeMs) implements HistoryEvent {}

  /// Rows of a removed partition are kept here.
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record HistoryAdopted(long key, byte[] rows) implements HistoryEvent {}

  /// An erasure deletes these messages.
  record MessagesErased(long key, List<Long> messageKeys) implements HistoryEvent {}
}
