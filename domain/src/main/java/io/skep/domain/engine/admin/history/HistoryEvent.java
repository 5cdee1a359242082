package io.skep.domain.engine.admin.history;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.instance.note.Note;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Events that maintain the history, as opposed to events of processes. Keys are -1 unless stated.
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

  /// A note is added to an ended instance, or deleted from it.
  ///
  /// @param key of the note
  /// @param added `null` for a deletion
  record EndedNoteChanged(long key, EndedNoteCommand.EndedInstance instance, @Nullable Note added)
      implements HistoryEvent {}
}
