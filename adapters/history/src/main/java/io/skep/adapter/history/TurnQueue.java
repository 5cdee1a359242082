package io.skep.adapter.history;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.limit.Footprint;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The bounded queue of turns from the partition to the history's writer thread. The writer is
/// woken for a single turn only if it has asked for that, because waking costs more than the turn.
final class TurnQueue {
  /// The number of queued turns that wakes the writer: their events keep objects in memory.
  private static final int ENOUGH = 500;

  /// The queue's capacity. The producer blocks in [#awaitRoom] when the queue is full.
  static final int MOST = 10_000;

  /// The producer also blocks while [#ENOUGH] turns have waited for this long, so that a search is
  /// never far behind.
  private static final long MOST_NANOS = Duration.ofMillis(500).toNanos();

  /// The [System#nanoTime] at which the queue had [#ENOUGH] turns.
  private long enoughAtNanos;

  /// The memory of queued turns, measured by [Footprint], at which the producer blocks after a
  /// large turn. After an ordinary turn, the limit is twice as high.
  private final long mostBytes;

  private long waitingBytes;
  private long takenBytes;
  private boolean isLastLarge;

  private List<Turn> waiting = new ArrayList<>();
  private List<Turn> taken = new ArrayList<>();
  private boolean isEager;
  private boolean isHurried;

  TurnQueue() {
    this(Runtime.getRuntime().maxMemory() / 32);
  }

  TurnQueue(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  /// The events of a turn, or a marker for the writer.
  ///
  /// @param logicVersion of the turn's log entry; 0 for a marker
  /// @param causes of the events, in their order
  /// @param survey set if this marks a checkpoint from which the partition continues; otherwise
  ///   `null`
  /// @param copy set if this marks the position of a copy; otherwise `null`
  record Turn(
      long position,
      long timeMs,
      int logicVersion,
      List<Event> events,
      List<TurnCause> causes,
      @Nullable Backfill survey,
      @Nullable PendingCopy copy) {
    /// Creates a survey's marker, or a turn of the newest logic version whose causes are unknown.
    Turn(long position, long timeMs, List<Event> events, @Nullable Backfill survey) {
      this(
          position,
          timeMs,
          survey == null ? Engine.LOGIC_VERSION : 0,
          events,
          List.of(),
          survey,
          null);
    }
  }

  void add(Turn turn) {
    // Events and causes mostly refer to the same payloads.
    long bytes = Math.max(Footprint.ofEvents(turn.events()), Footprint.ofCauses(turn.causes()));
    synchronized (this) {
      boolean wasEnough = isEnough();
      waiting.add(turn);
      if (waiting.size() == ENOUGH) enoughAtNanos = System.nanoTime();
      waitingBytes += bytes;
      isLastLarge = bytes >= mostBytes / 8;
      if (isEager || (isEnough() && !wasEnough)) notifyAll();
    }
  }

  private boolean isEnough() {
    return waiting.size() >= ENOUGH || waitingBytes >= mostBytes / 2;
  }

  synchronized boolean isFull() {
    if (waiting.size() >= ENOUGH && System.nanoTime() - enoughAtNanos >= MOST_NANOS) return true;
    return waiting.size() >= MOST || waitingBytes >= (isLastLarge ? mostBytes : 2 * mostBytes);
  }

  /// Blocks while the queue is full, by count, size or age.
  ///
  /// @param ms the longest wait
  /// @return whether there is room
  synchronized boolean awaitRoom(long ms) throws InterruptedException {
    long endNanos = System.nanoTime() + ms * 1_000_000;
    while (isFull()) {
      long leftMs = (endNanos - System.nanoTime()) / 1_000_000;
      if (leftMs <= 0) return false;
      wait(leftMs);
    }
    return true;
  }

  /// The total size of all turns ever taken, measured by [Footprint].
  synchronized long takenBytes() {
    return takenBytes;
  }

  /// Discards all queued turns.
  synchronized void clear() {
    waiting.clear();
    waitingBytes = 0;
    notifyAll();
  }

  /// Wakes the writer thread.
  synchronized void hurry() {
    isHurried = true;
    notifyAll();
  }

  /// Waits until enough turns are queued, the timeout expires or [#hurry] is called.
  ///
  /// @param ms the timeout; 0 for none
  /// @param eager whether a single turn is enough
  /// @return the queued turns, valid until the next call
  synchronized List<Turn> take(long ms, boolean eager) throws InterruptedException {
    taken.clear();
    isEager = eager;
    long endNanos = System.nanoTime() + ms * 1_000_000;
    while (!isHurried && (eager ? waiting.isEmpty() : !isEnough())) {
      long leftMs = (endNanos - System.nanoTime()) / 1_000_000;
      if (ms > 0 && leftMs <= 0) break;
      wait(ms == 0 ? 0 : leftMs);
    }
    isEager = false;
    isHurried = false;
    if (isEnough()) notifyAll();
    takenBytes += waitingBytes;
    waitingBytes = 0;
    List<Turn> next = waiting;
    waiting = taken;
    taken = next;
    return next;
  }
}
