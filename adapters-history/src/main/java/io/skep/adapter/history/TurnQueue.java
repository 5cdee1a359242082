package io.skep.adapter.history;

import io.skep.domain.engine.Event;
import io.skep.domain.limit.Footprint;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The queue of turns from the partition to the thread that writes the index. The thread is woken
/// for a single turn only if it has asked for that: waking costs more than the turn.
final class TurnQueue {
  /// So many turns are taken at once: while they wait they keep what they tell of in memory.
  private static final int ENOUGH = 500;

  /// More than that do not wait: whoever brings the next one does.
  static final int MOST = 10_000;

  /// What waiting turns may keep in memory before a large one has to wait, by [Footprint]. Ordinary
  /// ones go on up to twice as much.
  private final long mostBytes;

  private long waitingBytes;
  private long takenBytes;
  private boolean isLastLarge;

  /// Counts the steps of the writing thread within large turns.
  private long steps;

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

  /// What a turn has done.
  ///
  /// @param survey if this is no turn, but a checkpoint from which the partition goes on; else
  ///   `null`
  /// @param copy if this is no turn, but the place of a copy; else `null`
  record Turn(
      long position,
      long timeMs,
      List<Event> events,
      @Nullable Backfill survey,
      @Nullable PendingCopy copy) {
    Turn(long position, long timeMs, List<Event> events, @Nullable Backfill survey) {
      this(position, timeMs, events, survey, null);
    }
  }

  void add(Turn turn) {
    long bytes = Footprint.ofEvents(turn.events());
    synchronized (this) {
      boolean wasEnough = isEnough();
      waiting.add(turn);
      waitingBytes += bytes;
      isLastLarge = bytes >= mostBytes / 8;
      if (isEager || (isEnough() && !wasEnough)) notifyAll();
    }
  }

  private boolean isEnough() {
    return waiting.size() >= ENOUGH || waitingBytes >= mostBytes / 2;
  }

  private boolean isFull() {
    return waiting.size() >= MOST || waitingBytes >= (isLastLarge ? mostBytes : 2 * mostBytes);
  }

  /// The writing thread is busy with a large turn, and its disk does not hang.
  synchronized void stepped() {
    steps++;
  }

  private synchronized long steps() {
    return steps;
  }

  /// Waits for something that the writing thread completes, for as long as it makes steps.
  ///
  /// @throws TimeoutException if it has made no step for `patienceMs` milliseconds
  void awaitWriter(Future<?> done, long patienceMs)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      long stepsBefore = steps();
      try {
        done.get(patienceMs, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        if (steps() == stepsBefore) throw e;
      }
    }
  }

  /// If there are too many turns, or too large ones, waits until some are taken.
  ///
  /// @param patienceMs for how long at most, if the writing thread makes no step meanwhile
  /// @return whether there is room
  synchronized boolean awaitRoom(long patienceMs) throws InterruptedException {
    if (!isFull()) return true;
    long stepsBefore = steps;
    long endNanos = System.nanoTime() + patienceMs * 1_000_000;
    while (isFull()) {
      if (steps != stepsBefore) {
        stepsBefore = steps;
        endNanos = System.nanoTime() + patienceMs * 1_000_000;
      }
      long leftMs = (endNanos - System.nanoTime()) / 1_000_000;
      if (leftMs <= 0) return false;
      wait(leftMs);
    }
    return true;
  }

  /// The sum of all turns that were ever taken, by [Footprint].
  synchronized long takenBytes() {
    return takenBytes;
  }

  /// Forgets all that waits.
  synchronized void clear() {
    waiting.clear();
    waitingBytes = 0;
    notifyAll();
  }

  /// Has the thread come now.
  synchronized void hurry() {
    isHurried = true;
    notifyAll();
  }

  /// Waits until there is reason to do something.
  ///
  /// @param ms for how long at most; 0 for however long it takes
  /// @param eager whether one turn is reason enough
  /// @return what has come, valid until the next call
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
