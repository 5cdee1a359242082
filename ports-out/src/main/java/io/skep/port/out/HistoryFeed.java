package io.skep.port.out;

import io.skep.domain.engine.Event;
import io.skep.domain.search.ReadingCommand.CopyHistory;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Takes what happens on the partitions of this broker, for [History].
///
/// The log is run again from the last checkpoint after a crash, and gives the same turns at the
/// same positions. What is known already is passed over; so a checkpoint may count as stored only
/// when everything before it is safe here, see [#secure].
public interface HistoryFeed {

  /// Whether a history is kept. If not, nothing has to be given.
  boolean isOpen();

  /// Whether [#want] would open it.
  default boolean mayOpen() {
    return false;
  }

  /// Somebody asks for it: from now on it is kept, unless it is switched off.
  default void want() {}

  /// Takes what a turn has done, once it is certain to stay. Called by one thread at a time for
  /// each partition. Waits only if too much has been taken that is not written yet, for some
  /// seconds at most: so a partition gets no faster than its history.
  ///
  /// @param position of the turn's last record, higher than in the turn before
  /// @param timeMs of the turn, epoch milliseconds
  /// @param events in their order, perhaps none; not to be written to
  void accept(int partitionId, long position, long timeMs, List<Event> events);

  /// Brings everything up to a position onto the disk. Waits for that, some seconds at most: a disk
  /// that hangs must not keep checkpoints from being stored. What is missing after that is noticed
  /// by [#startAfter].
  void secure(int partitionId, long position);

  /// The partition goes on from a checkpoint; the turns behind it come next.
  ///
  /// @param position of the checkpoint's last record
  /// @param now for the case that it is not known here what was before
  void startAfter(int partitionId, long position, Survey now);

  /// Gives another broker a piece of a copy of a partition's history. Returns at once.
  ///
  /// @param position up to which the copy has everything at least
  /// @return empty behind the end; fails with [HistoryException]
  default CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes) {
    return CompletableFuture.completedFuture(new byte[0]);
  }

  /// Takes such a copy for a partition that is not open, and keeps a history from then on. Does
  /// nothing if the copy is empty, or history is switched off.
  default void receive(int partitionId, Pieces copy) throws IOException {}

  /// A partition was closed. It may be opened again.
  default void close(int partitionId) {}

  /// Deletes the history of a partition that is closed, and held here no more.
  default void delete(int partitionId) throws IOException {}

  /// A copy of a history on another broker.
  @FunctionalInterface
  interface Pieces {
    /// Waits for the piece that begins at this byte; it is empty behind the end.
    byte[] at(long offset) throws IOException;
  }

  /// What there is on a partition, told while that goes on.
  interface Survey {

    /// Tells some of it, by events that could have led there. Holds the partition up for a
    /// millisecond at most.
    ///
    /// @return whether there may be more
    boolean next(Consumer<Event> events);

    /// The position of the last turn before the last call of [#next]. What had ended by then may
    /// not have been told, also if the turn is still to be accepted.
    default long position() {
      return 0;
    }

    /// The time of the turn behind which the survey begins, epoch milliseconds; 0 if it is not
    /// known.
    default long timeMs() {
      return 0;
    }
  }
}
