package io.skep.port.out.history;

import io.skep.domain.engine.Event;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Stores what happens on the partitions of this broker, for [History].
///
/// A store has everything up to a position, and decides nothing about what it lacks. The partition
/// calls [#inspect], has a copy take the store's place if need be ([#receive]), and then lets it go
/// on ([#resume]). The log is run again from the last checkpoint after a crash, and gives the same
/// turns at the same positions; what is stored already is passed over.
///
/// Methods return at once unless they say that they wait. Stages fail with [HistoryException].
public interface HistoryFeed {
  /// How long a copy for another broker is kept after its last piece was requested, so that an
  /// interrupted transfer can continue.
  Duration COPY_PATIENCE = Duration.ofMinutes(5);

  /// Whether a history is kept. If not, only [#close], [#delete] and [#keptDeleted] are called.
  boolean isOpen();

  /// For how many milliseconds what has ended is kept.
  long keepMs();

  /// For how many milliseconds entries of the audit log are kept; [Long#MAX_VALUE] if forever.
  default long keepAuditMs() {
    return keepMs();
  }

  /// Stops the writing, and tells what is stored. A damaged store is put aside and counts as empty.
  CompletionStage<Stored> inspect(int partitionId);

  /// Records a gap for each of the [Stored#lostSegments], after [#inspect]. A store that never
  /// reports any need not implement this.
  default CompletionStage<Void> abandonLostSegments(int partitionId) {
    throw new UnsupportedOperationException("Expected a store with segments");
  }

  /// Begins to write, after [#inspect].
  ///
  /// @param position the turns behind it come next; the store has everything up to it, unless
  ///   [#startAfter] follows
  /// @param failed called once, on any thread, if the store cannot go on; it then takes nothing
  ///   until it is inspected and resumed
  void resume(int partitionId, long position, Consumer<HistoryException> failed);

  /// Gives up what the store lacks before a position: records that gap, and reads what runs from a
  /// survey. Does nothing if it lacks nothing.
  void startAfter(int partitionId, long position, Backfill now);

  /// Offers a survey, after [#resume]. A store that was written by a former version reads from it
  /// the kinds of items which that did not keep; any other leaves it alone.
  ///
  /// @param later tells nothing, and has the position 0, until the state is as far as the store
  default void offerSurvey(int partitionId, Backfill later) {}

  /// Takes what a turn has done, once it is certain to stay. Called by one thread at a time for
  /// each partition.
  ///
  /// @param position of the turn's last record, higher than in the turn before
  /// @param timeMs of the turn, epoch milliseconds
  /// @param events in their order, perhaps none; not to be written to
  void accept(int partitionId, long position, long timeMs, List<Event> events);

  /// Asks a store that gathers turns not to wait for more: the caller keeps much memory until those
  /// up to a position are written. Returns at once.
  default void writeSoon(int partitionId, long position) {}

  /// Waits while too many turns are not written yet, so that a partition gets no faster than its
  /// history. A store that takes nothing for some seconds has failed.
  void awaitRoom(int partitionId);

  /// The position up to which the turns that were accepted are written.
  long writtenPosition(int partitionId);

  /// The gaps that are recorded, oldest first. Empty while the store is not written to.
  List<HistoryGap> gaps(int partitionId);

  /// Where rows may still be that the turns up to a position have deleted, in words for operators;
  /// empty if they are nowhere.
  default List<String> keptDeleted(int partitionId, long position) {
    return List.of();
  }

  /// Completes when everything up to a position is on the disk, and no survey is under way.
  CompletionStage<Void> whenSecured(int partitionId, long position);

  /// Waits for that. A store that takes too long has failed.
  ///
  /// @return whether it is on the disk
  boolean secure(int partitionId, long position);

  /// Gives another broker a piece of a copy of the store. Several copies may be under way. A piece
  /// may be requested again, and is the same then.
  ///
  /// @param position up to which the copy has everything at least; 0 if nothing is being written
  /// @return empty behind the end
  CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes);

  /// Takes a piece of such a copy, after [#inspect]. With the empty piece behind the end, the copy
  /// takes the store's place.
  ///
  /// @param offset in bytes; 0 begins a copy
  CompletionStage<Void> receive(int partitionId, long offset, byte[] piece);

  /// Holds the store as it is behind the turn that was accepted last.
  Copy copy(int partitionId);

  /// Reads all segments and compares their checksums. Waits for that. If one is damaged, the store
  /// fails as described at [#resume], and the next [#inspect] reports it as lost.
  default void verifySegments(int partitionId) {}

  /// A partition was closed: waits until what was accepted is written. It may be opened again.
  void close(int partitionId);

  /// Deletes the history of a partition that is closed, and held here no more. Waits for that.
  void delete(int partitionId) throws IOException;

  /// What a store has.
  ///
  /// @param position up to which it has everything but its gaps; 0 if it is empty
  /// @param segments the names of the segment files that a copy need not bring
  /// @param lostSegments the names of those that are missing or damaged. The store must not be
  ///   resumed until a copy has brought them, or until [#abandonLostSegments]
  record Stored(
      long position, List<HistoryGap> gaps, List<String> segments, List<String> lostSegments) {
    public static final Stored NOTHING = new Stored(0, List.of());

    /// One without segments.
    public Stored(long position, List<HistoryGap> gaps) {
      this(position, gaps, List.of(), List.of());
    }
  }

  /// A store as it was at one position. It takes room on the disk until it is written or closed.
  @FunctionalInterface
  interface Copy extends AutoCloseable {
    /// Writes it, once, to a new file that a broker can start with, and its segments to a directory
    /// beside that file. Waits for that.
    ///
    /// @throws IOException also if the history was not complete there; the message says why
    void writeTo(Path file) throws IOException;

    @Override
    default void close() {}
  }

  /// What there is on a partition, told while that goes on.
  interface Backfill {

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
