package io.skep.port.out.history;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Writes the events of this broker's partitions to their history stores, which [History] searches.
///
/// A store contains everything up to a position, and leaves it to the partition to recover what is
/// missing. The partition calls [#inspect], replaces the store with a copy if necessary
/// ([#receive]), and then calls [#resume]. After a crash, the log is replayed from the last
/// checkpoint and yields the same turns at the same positions. Turns that are already stored are
/// skipped.
///
/// Methods do not block unless they say so. Stages fail with [HistoryException].
public interface HistoryFeed {
  /// How long a copy for another broker is kept after its last piece was requested, so that an
  /// interrupted transfer can continue.
  Duration COPY_PATIENCE = Duration.ofMinutes(5);

  /// Whether a history is kept. If not, only [#close], [#delete] and [#keptDeleted] are called.
  boolean isOpen();

  /// The retention period of ended items, in milliseconds.
  long keepMs();

  /// For how many milliseconds entries of the audit log are kept; [Long#MAX_VALUE] if forever.
  default long keepAuditMs() {
    return keepMs();
  }

  /// Stops writing, and reports what is stored. A damaged store is moved aside and counts as empty.
  CompletionStage<Stored> inspect(int partitionId);

  /// Records a gap for each of the [Stored#lostSegments], after [#inspect]. A store that never
  /// reports any need not implement this.
  default CompletionStage<Void> abandonLostSegments(int partitionId) {
    throw new UnsupportedOperationException("Expected a store with segments");
  }

  /// Starts writing, after [#inspect].
  ///
  /// @param position the turns after it come next; the store has everything up to it, unless
  ///   [#startAfter] follows
  /// @param failed called once, on any thread, if the store cannot continue; the store then accepts
  ///   nothing until it is inspected and resumed
  void resume(int partitionId, long position, Consumer<HistoryException> failed);

  /// Abandons what the store lacks before a position: records the gap, and reads the running items
  /// from a survey of the state. Does nothing if the store lacks nothing.
  void startAfter(int partitionId, long position, Backfill now);

  /// Offers a survey of the state, after [#resume]. A store that an earlier version wrote reads
  /// from it the kinds of items that the earlier version did not keep. Other stores ignore it.
  ///
  /// @param later reports nothing, and has position 0, until the state has caught up with the store
  default void offerSurvey(int partitionId, Backfill later) {}

  /// Accepts the events of a committed turn. Called by one thread at a time for each partition.
  ///
  /// @param position of the turn's last record, higher than in the previous turn
  /// @param timeMs of the turn, epoch milliseconds
  /// @param logicVersion of the turn's log entry; 0 if a turn without events has none
  /// @param events in their order, possibly none; must not be modified
  /// @param causes of the events, in their order; none if the logic version records none
  void accept(
      int partitionId,
      long position,
      long timeMs,
      int logicVersion,
      List<Event> events,
      List<TurnCause> causes);

  /// Accepts events of the newest logic version whose causes are unknown.
  default void accept(int partitionId, long position, long timeMs, List<Event> events) {
    accept(partitionId, position, timeMs, Engine.LOGIC_VERSION, events, List.of());
  }

  /// Asks a store that batches turns to write without waiting for more, because the caller holds a
  /// lot of memory until the turns up to a position are written. Does not block.
  default void writeSoon(int partitionId, long position) {}

  /// Blocks while too many turns are unwritten, so that a partition cannot outrun its history. A
  /// store that accepts nothing for several seconds has failed.
  void awaitRoom(int partitionId);

  /// The position up to which the accepted turns are written.
  long writtenPosition(int partitionId);

  /// The position up to which the accepted turns have left the store's queue. They may not be
  /// written.
  default long indexedPosition(int partitionId) {
    return writtenPosition(partitionId);
  }

  /// The gaps that are recorded, oldest first. Empty while the store is not written to.
  List<HistoryGap> gaps(int partitionId);

  /// The periods whose items the archive has lost, oldest first. No other replica can fill them.
  default List<HistoryGap> archiveGaps(int partitionId) {
    return List.of();
  }

  /// Finds the periods in which instances ran that the history does not have. Does not block.
  ///
  /// @param position the result includes the deletions up to this position
  /// @return fails with [HistoryException] if the history cannot be read
  default CompletionStage<List<HistoryLoss>> losses(ReadHistoryLosses wanted, long position) {
    return CompletableFuture.completedStage(List.of());
  }

  /// Describes, for operators, where rows may remain that the turns up to a position have deleted;
  /// empty if none remain.
  default List<String> keptDeleted(int partitionId, long position) {
    return List.of();
  }

  /// Completes when everything up to a position is on disk, and no survey is in progress.
  CompletionStage<Void> whenSecured(int partitionId, long position);

  /// Blocks until [#whenSecured] would complete. A store that takes too long has failed.
  ///
  /// @return whether everything up to the position is on disk
  boolean secure(int partitionId, long position);

  /// Returns a piece of a copy of the store, for another broker. Several copies may be in progress.
  /// A piece that is requested again has the same content.
  ///
  /// @param position the copy has everything at least up to it; 0 if nothing is being written
  /// @return empty after the last piece
  CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes);

  /// Receives a piece of such a copy, after [#inspect]. When the final, empty piece arrives, the
  /// copy replaces the store.
  ///
  /// @param offset in bytes; 0 begins a copy
  CompletionStage<Void> receive(int partitionId, long offset, byte[] piece);

  /// Pins the state of the store after the last accepted turn.
  Copy copy(int partitionId);

  /// Reads all segments and compares their checksums. Blocks. If a segment is damaged, the store
  /// fails as described at [#resume], and the next [#inspect] reports the segment as lost.
  default void verifySegments(int partitionId) {}

  /// Closes a partition's store, and blocks until the accepted turns are written. It may be opened
  /// again.
  void close(int partitionId);

  /// Deletes the history of a closed partition that this broker no longer holds. Blocks.
  void delete(int partitionId) throws IOException;

  /// The contents of a store.
  ///
  /// @param position up to which it has everything but its gaps; 0 if it is empty
  /// @param segments the names of the segment files that a copy need not include
  /// @param lostSegments the names of the segments that are missing or damaged. The store must not
  ///   be resumed until a copy has supplied them, or until [#abandonLostSegments]
  record Stored(
      long position, List<HistoryGap> gaps, List<String> segments, List<String> lostSegments) {
    public static final Stored NOTHING = new Stored(0, List.of());

    /// Describes a store without segments.
    public Stored(long position, List<HistoryGap> gaps) {
      this(position, gaps, List.of(), List.of());
    }
  }

  /// A store as it was at one position. It uses disk space until it is written or closed.
  @FunctionalInterface
  interface Copy extends AutoCloseable {
    /// Writes the copy to a new file that a broker can start with, and its segments to a directory
    /// beside that file. Blocks, and may be called only once.
    ///
    /// @throws IOException also if the history was incomplete at that position; the message says
    ///   why
    void writeTo(Path file) throws IOException;

    @Override
    default void close() {}
  }

  /// A survey of a partition's current state, which is reported in steps while the partition keeps
  /// running.
  interface Backfill {

    /// Reports the next part of the state, as events that could have produced it. Blocks the
    /// partition for at most a millisecond.
    ///
    /// @return whether there may be more
    boolean next(Consumer<Event> events);

    /// The position of the last turn before the last call of [#next]. Items that had ended by then
    /// may not have been reported, even if that turn has not been accepted yet.
    default long position() {
      return 0;
    }

    /// The time of the turn after which the survey begins, epoch milliseconds; 0 if it is unknown.
    default long timeMs() {
      return 0;
    }
  }
}
