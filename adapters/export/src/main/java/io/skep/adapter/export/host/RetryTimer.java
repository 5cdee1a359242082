package io.skep.adapter.export.host;

import io.skep.domain.time.Backoff;
import java.util.concurrent.TimeUnit;

/// The exponential backoff of a failing exporter: 50 ms, doubled with each further failure, up to
/// 10 s. Not thread-safe.
final class RetryTimer {
  private static final Backoff BACKOFF = new Backoff(50, 10_000);

  private long pauseMs;
  private long untilNanos;

  void failed() {
    pauseMs = pauseMs == 0 ? BACKOFF.firstMs() : BACKOFF.after(pauseMs);
    untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
  }

  void reset() {
    pauseMs = 0;
  }

  /// Whether something has failed since the last reset.
  boolean hasFailed() {
    return pauseMs > 0;
  }

  boolean isWaiting() {
    return hasFailed() && nanosLeft() > 0;
  }

  long nanosLeft() {
    return untilNanos - System.nanoTime();
  }
}
