package io.skep.gateway.instance;

import io.skep.port.out.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Growing pauses between repeated searches, up to a deadline. For one virtual thread.
final class Backoff {
  private static final long LONGEST_PAUSE_MS = 250;

  private final Clock clock;
  private final long deadlineNanos;
  private long pauseMs = 10;

  Backoff(Clock clock, long waitMs) {
    this.clock = clock;
    deadlineNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
  }

  /// Pauses, or returns false if the time is over.
  boolean pause() {
    long leftNanos = deadlineNanos - clock.nanoTime();
    if (leftNanos <= 0) return false;
    LockSupport.parkNanos(Math.min(leftNanos, TimeUnit.MILLISECONDS.toNanos(pauseMs)));
    pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
    return true;
  }
}
