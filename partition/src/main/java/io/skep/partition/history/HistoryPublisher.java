package io.skep.partition.history;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.partition.log.Withheld;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.state.EngineTurns;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import java.util.List;

/// Takes what happens on a partition to its history, and keeps the log from being cut while the
/// history lacks what the log could tell again.
public final class HistoryPublisher {
  private final int partitionId;
  private final HistoryFeed feed;
  private final HeapRoom heap;
  private final EngineTurns turns;
  private final Withheld withheld;
  private final ReplicaHistory history;
  private final boolean isKept;

  /// Of the entry that is being applied, until a turn has taken them. Used in turn.
  private int entryBytes;

  /// Of the entries since the history was last ready, or a checkpoint was let through without it.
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

  /// In turn, before the commands of a log entry are run.
  public void entry(int bytes) {
    if (!isKept) return;
    entryBytes = bytes;
    heldBytes = history.isReady() ? 0 : heldBytes + bytes;
  }

  /// In turn, after a command was run.
  public void turn(Outcome outcome) {
    if (!isKept) return;
    // The list is the engine's and is used again.
    List<Event> events = List.copyOf(outcome.events());
    var turn =
        new HistoryBacklog.Turn(
            turns.engine().position(), turns.engine().nowMs(), events, entryBytes);
    if (!events.isEmpty()) entryBytes = 0;
    withheld.add(
        () -> {
          if (history.accept(turn)) feed.awaitRoom(partitionId);
        });
  }

  /// Whether no checkpoint should begin. A full heap needs checkpoints, which evict instances.
  public boolean holdsLog() {
    return isKept
        && !history.isReady()
        && heldBytes < TransferLimit.RETAINED_LOG_BYTES
        && heap.instances().isEnough();
  }

  /// Brings the history onto the disk before a checkpoint is stored. Waits for that.
  ///
  /// @throws HistoryException if the checkpoint must not be stored
  public void secure(long position) {
    if (!isKept) return;
    boolean isSecured = history.isReady() && feed.secure(partitionId, position);
    if (isSecured) {
      history.checkpointed(position, true);
      return;
    }
    // The store may not have told of its failure yet.
    if (history.isReady() || holdsLog())
      throw HistoryException.unavailable(
          "Expected the history of partition %d to be on the disk up to position %d, but it is not"
              .formatted(partitionId, position),
          null);
    heldBytes = 0;
    history.checkpointed(position, false);
  }

  /// The history as it is behind the last turn that was committed. To be called in the order of
  /// what is [Withheld].
  public HistoryFeed.Copy copy() {
    return history.copy();
  }
}
