package io.skep.partition.history;

import io.skep.partition.history.HistoryBacklog.Turn;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Passes committed turns to the history store, and keeps them in a [HistoryBacklog] until the
/// store has written them. Requires the lock of [ReplicaHistory].
final class HistoryFeeder {
  /// The store is asked to write after this many bytes of log entries. The backlog retains the
  /// payloads of their commands, whose size the store cannot derive from the events.
  private static final long WRITE_SOON_BYTES = 1 << 20;

  /// A backlog of so many turns is trimmed even if no further turn comes. Under load, the
  /// partitions of a broker get their instances in bursts, and each would keep its last one in
  /// memory.
  static final int TRIMMED_TURNS = 64;

  /// A little longer than the store takes to write a burst.
  private static final long TRIM_MS = 250;

  private final Object lock;
  private final int partitionId;
  private final Scheduler scheduler;
  private final HistoryFeed feed;
  private final HistoryBacklog backlog;
  private final BooleanSupplier isRebuilding;

  /// Whether the store gets each turn as it comes.
  private boolean isFeeding;

  private boolean isTrimScheduled;

  /// The position and time of the last committed turn.
  private long position;

  private long timeMs;

  /// The size of the log entries since the store was last asked to write.
  private long fedBytes;

  HistoryFeeder(
      Object lock,
      int partitionId,
      Scheduler scheduler,
      HistoryFeed feed,
      HistoryBacklog backlog,
      BooleanSupplier isRebuilding) {
    this.lock = lock;
    this.partitionId = partitionId;
    this.scheduler = scheduler;
    this.feed = feed;
    this.backlog = backlog;
    this.isRebuilding = isRebuilding;
  }

  HistoryBacklog backlog() {
    return backlog;
  }

  /// The position of the last committed turn.
  long position() {
    return position;
  }

  /// Clears the backlog, and expects the turns after this position next.
  void restartAfter(long after) {
    position = after;
    backlog.restartAfter(after);
  }

  /// Passes the next turn to the store, or only to the backlog while feeding is stopped.
  ///
  /// @return whether the store received the turn
  boolean accept(Turn turn) {
    position = turn.position();
    timeMs = turn.timeMs();
    if (!isFeeding) {
      backlog.add(turn);
      return false;
    }
    give(turn);
    backlog.addAccepted(turn);
    if (!turn.events().isEmpty()) fedBytes += turn.entryBytes();
    if (fedBytes >= WRITE_SOON_BYTES) {
      fedBytes = 0;
      feed.writeSoon(partitionId, position);
    }
    trimBacklog();
    return true;
  }

  private void give(Turn turn) {
    feed.accept(
        partitionId,
        turn.position(),
        turn.timeMs(),
        turn.logicVersion(),
        turn.events(),
        turn.causes());
  }

  private void trimBacklog() {
    // A failed rebuild starts again from the state, so it needs none of these turns.
    backlog.dropUpTo(isRebuilding.getAsBoolean() ? position : feed.writtenPosition(partitionId));
    if (isTrimScheduled || backlog.size() < TRIMMED_TURNS) return;
    isTrimScheduled = true;
    scheduler.schedule(TRIM_MS, this::trimLater);
  }

  private void trimLater() {
    synchronized (lock) {
      isTrimScheduled = false;
      if (isFeeding) trimBacklog();
    }
  }

  /// Drops the turns that the store has written. Without a further turn they would stay in memory,
  /// however large they are.
  void dropWritten() {
    if (isFeeding && !isRebuilding.getAsBoolean())
      backlog.dropUpTo(feed.writtenPosition(partitionId));
  }

  /// Passes the backlog after a position to a resumed store. Unless the backlog is cut, the store
  /// also receives each new turn from now on.
  void start(long after) {
    for (Turn turn : backlog.turns()) if (turn.position() > after) give(turn);
    isFeeding = !backlog.isCut();
    // Turns without events are not in the backlog.
    if (isFeeding && position > Math.max(after, backlog.end()))
      feed.accept(partitionId, position, timeMs, 0, List.of(), List.of());
  }

  /// Further turns go to the backlog only.
  void stop() {
    isFeeding = false;
  }
}
