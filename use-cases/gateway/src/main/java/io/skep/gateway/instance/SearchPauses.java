package io.skep.gateway.instance;

import io.skep.domain.time.Backoff;
import io.skep.port.out.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Growing pauses between repeated searches, up to a deadline. For one virtual thread.
final class SearchPauses {
  private static final Backoff BACKOFF = new Backoff(10, 250);

  private final Clock clock;
  private final long deadlineNanos;
  private long pauseMs = BACKOFF.firstMs();

  SearchPauses(Clock clock, long waitMs) {
    this.clock = clock;
    deadlineNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
  }

  /// Pauses, or returns false if the time is over.
  boolean pause() {
    long leftNanos = deadlineNanos - clock.nanoTime();
    if (leftNanos <= 0) return false;
    LockSupport.parkNanos(Math.min(leftNanos, TimeUnit.MILLISECONDS.toNanos(pauseMs)));
    pauseMs = BACKOFF.after(pauseMs);
    return true;
  }
}
