package io.skep.partition.history;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.limit.Footprint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// An in-memory queue of committed turns that the history store may not have written yet. A store
/// that was reopened or replaced by a copy catches up from this queue. Not thread-safe.
final class HistoryBacklog {
  private final long maxBytes;
  private final Deque<Turn> turns = new ArrayDeque<>();
  private long after;
  private long bytes;
  private boolean isCut;

  /// The position of the last turn that had events, even if that turn was not kept.
  private long lastChange;

  /// @param entryBytes the size of the log entry if this is its first turn, else 0. It counts
  ///   because events refer to the texts and files of their commands
  record Turn(
      long position,
      long timeMs,
      int logicVersion,
      List<Event> events,
      List<TurnCause> causes,
      int entryBytes) {}

  /// @param maxBytes the estimated memory limit for turns that no store has accepted
  HistoryBacklog(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /// The backlog has all turns after this position, unless it [#isCut].
  long after() {
    return after;
  }

  /// Whether the newest turns were dropped because the backlog was full.
  boolean isCut() {
    return isCut;
  }

  boolean isFull() {
    return bytes >= maxBytes;
  }

  int size() {
    return turns.size();
  }

  /// The position of the last turn in the backlog.
  long end() {
    return turns.isEmpty() ? after : turns.getLast().position;
  }

  /// Oldest first.
  Iterable<Turn> turns() {
    return turns;
  }

  /// Adds a turn that the store has accepted. The store itself limits its unwritten turns.
  void addAccepted(Turn turn) {
    if (turn.events.isEmpty()) return;
    lastChange = turn.position;
    turns.add(turn);
  }

  /// Adds a turn that no store has accepted, unless the backlog is full.
  void add(Turn turn) {
    if (turn.events.isEmpty()) return;
    lastChange = turn.position;
    isCut |= isFull();
    if (isCut) return;
    turns.add(turn);
    bytes += turn.entryBytes + Footprint.ofEvents(turn.events);
  }

  /// Drops the turns up to a position, which the store has written.
  void dropUpTo(long position) {
    while (!turns.isEmpty() && turns.getFirst().position <= position)
      after = turns.removeFirst().position;
    bytes = 0;
  }

  /// Drops all turns, and accepts new turns again.
  void restart() {
    restartAfter(lastChange);
  }

  /// Like [#restart], for a partition that continues from a checkpoint at this position.
  void restartAfter(long position) {
    turns.clear();
    after = position;
    lastChange = position;
    bytes = 0;
    isCut = false;
  }
}
