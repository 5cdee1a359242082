package io.skep.partition.history;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.TurnCause;
import io.skep.partition.log.Withheld;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.usage.BackgroundPace;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import java.util.List;

/// Passes each turn of a replica to its [ReplicaHistory] once the turn is committed. It also delays
/// checkpoints, and thus log truncation, while the history may need the log to catch up.
public final class HistoryPublisher implements BackgroundPace.Progress {
  private final int partitionId;
  private final HistoryFeed feed;
  private final HeapRoom heap;
  private final EngineTurns turns;
  private final Withheld withheld;
  private final ReplicaHistory history;
  private final boolean isKept;

  /// The size of the current entry, until a turn accounts for it. Guarded by the engine's lock.
  private int entryBytes;

  /// The size of the entries since the history was last ready, or a checkpoint proceeded without
  /// it.
  private volatile long heldBytes;

  public HistoryPublisher(
      int partitionId,
      HistoryFeed feed,
      HeapRoom heap,
      EngineTurns turns,
      Withheld withheld,
      ReplicaHistory history) {
    this.partitionId = partitionId;
    this.feed = feed;
    this.heap = heap;
    this.turns = turns;
    this.withheld = withheld;
    this.history = history;
    isKept = feed.isOpen();
  }

  /// Called with the engine's lock held, before the commands of a log entry run.
  public void entry(int bytes) {
    if (!isKept) return;
    entryBytes = bytes;
    heldBytes = history.isReady() ? 0 : heldBytes + bytes;
  }

  /// Called with the engine's lock held, after a command has run.
  public void turn(Outcome outcome, int logicVersion) {
    if (!isKept) return;
    // Copy the list, because the engine reuses it.
    List<Event> events = List.copyOf(outcome.events());
    List<TurnCause> causes = events.isEmpty() ? List.of() : List.copyOf(outcome.causes());
    var turn =
        new HistoryBacklog.Turn(
            turns.engine().position(),
            turns.engine().nowMs(),
            logicVersion,
            events,
            causes,
            entryBytes);
    if (!events.isEmpty()) entryBytes = 0;
    withheld.add(
        () -> {
          if (history.accept(turn)) feed.awaitRoom(partitionId);
        });
  }

  @Override
  public void writeSoon(long position) {
    feed.writeSoon(partitionId, position);
  }

  @Override
  public boolean isWritten(long position) {
    return !isKept || !history.isReady() || feed.indexedPosition(partitionId) >= position;
  }

  /// Whether checkpoints should wait for the history. They do not while the heap is full, because
  /// they evict instances.
  public boolean holdsLog() {
    return isKept
        && !history.isReady()
        && heldBytes < TransferLimit.RETAINED_LOG_BYTES
        && heap.instances().isEnough();
  }

  /// Blocks until the history is on disk up to the position of a checkpoint that is to be stored.
  ///
  /// @throws HistoryException if the checkpoint must not be stored
  public void secure(long position) {
    if (!isKept) return;
    boolean isSecured = history.isReady() && feed.secure(partitionId, position);
    if (isSecured) {
      history.checkpointed(position, true);
      return;
    }
    // The store may not have reported its failure yet.
    if (history.isReady() || holdsLog())
      throw HistoryException.unavailable(
          "Expected the history of partition %d to be on the disk up to position %d, but it is not"
              .formatted(partitionId, position),
          null);
    heldBytes = 0;
    history.checkpointed(position, false);
  }

  /// A copy of the history as of the last committed turn. Call it from a [Withheld] effect, so that
  /// it is ordered with the turns.
  public HistoryFeed.Copy copy() {
    return history.copy();
  }
}
