package io.skep.partition.history;

import io.skep.domain.engine.Event;
import io.skep.domain.limit.Footprint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Committed turns that the history's store may not have yet, in memory. A store that was opened
/// anew or replaced by a copy goes on with them. Not thread-safe.
final class HistoryBacklog {
  private final long maxBytes;
  private final Deque<Turn> turns = new ArrayDeque<>();
  private long after;
  private long bytes;
  private boolean isCut;

  /// Of the last turn that had events, kept or not.
  private long lastChange;

  /// @param entryBytes of the log entry if this is its first turn, else 0: events refer to the
  ///   texts and files that came with their commands
  record Turn(long position, long timeMs, List<Event> events, int entryBytes) {}

  /// @param maxBytes of memory, by an estimate, for turns that no store takes
  HistoryBacklog(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /// The turns behind this position are here, unless the backlog [#isCut].
  long after() {
    return after;
  }

  /// Whether the newest turns are missing, as there was no room for them.
  boolean isCut() {
    return isCut;
  }

  boolean isFull() {
    return bytes >= maxBytes;
  }

  /// How many turns are here.
  int size() {
    return turns.size();
  }

  /// The position of the last turn that is here.
  long end() {
    return turns.isEmpty() ? after : turns.getLast().position;
  }

  /// Oldest first.
  Iterable<Turn> turns() {
    return turns;
  }

  /// Keeps a turn that the store has got. The store limits how many it has not written.
  void addAccepted(Turn turn) {
    if (turn.events.isEmpty()) return;
    lastChange = turn.position;
    turns.add(turn);
  }

  /// Keeps a turn that no store has got, if there is room.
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

  /// Drops all, and keeps those that come from now on.
  void restart() {
    restartAfter(lastChange);
  }

  /// Likewise, for a partition that goes on from a checkpoint.
  void restartAfter(long position) {
    turns.clear();
    after = position;
    lastChange = position;
    bytes = 0;
    isCut = false;
  }
}
