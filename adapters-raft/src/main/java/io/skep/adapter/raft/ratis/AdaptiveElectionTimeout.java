package io.skep.adapter.raft.ratis;

import java.util.function.LongSupplier;

/// Extends the configured timeout after which a follower considers its leader lost, or a leader its
/// majority.
///
/// On a busy machine, live members are silent too, because they get no CPU time. Two measurements
/// show how long that lasts: how late this member's own periodic checks run, and how long leaders
/// were silent before they resumed. For 10 to 20 s, three times the longest of these delays is
/// added to the timeouts.
final class AdaptiveElectionTimeout {
  static final long MOST_MS = 2_000;
  private static final long WINDOW_NANOS = 10_000_000_000L;
  private static final int FACTOR = 3;

  /// Garbage collection and compilation delay any process by this much.
  private static final long USUAL_MS = 40;

  private final LongSupplier nanoTime;
  private final long periodNanos;
  private volatile long nextLookNanos;
  private volatile boolean looking;
  private volatile long longestMs;
  private long currentMs;
  private long formerMs;
  private long windowSince;

  /// @param nanoTime as [System#nanoTime]
  /// @param periodMs how often this member looks
  AdaptiveElectionTimeout(LongSupplier nanoTime, long periodMs) {
    this.nanoTime = nanoTime;
    this.periodNanos = periodMs * 1_000_000;
    windowSince = nanoTime.getAsLong();
    nextLookNanos = windowSince + periodNanos;
  }

  /// A regular look begins. To be called on one thread at a time, as [#looked] and [#silent].
  void looks() {
    note(lateMs());
    looking = true;
    long now = nanoTime.getAsLong();
    if (now - windowSince > WINDOW_NANOS) {
      formerMs = currentMs;
      currentMs = 0;
      windowSince = now;
    }
    longestMs = Math.max(currentMs, formerMs);
  }

  /// A look has ended, however long it took: the next is due a period later.
  void looked() {
    nextLookNanos = nanoTime.getAsLong() + periodNanos;
    looking = false;
  }

  /// A leader has spoken again that had been silent for so much longer than it should.
  void silent(long ms) {
    note(ms);
    longestMs = Math.max(longestMs, currentMs);
  }

  private void note(long ms) {
    if (ms > currentMs) currentMs = ms;
  }

  /// By how much a look is overdue right now, 0 if it is not.
  private long lateMs() {
    if (looking) return 0;
    return Math.max(0, (nanoTime.getAsLong() - nextLookNanos) / 1_000_000);
  }

  /// Counts a pause that has only just ended, before any look has seen it. From any thread.
  long extraMs() {
    long longest = Math.max(longestMs, lateMs());
    return longest <= USUAL_MS ? 0 : Math.min(MOST_MS, FACTOR * longest);
  }
}
