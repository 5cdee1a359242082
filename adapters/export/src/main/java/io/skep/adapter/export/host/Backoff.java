package io.skep.adapter.export.host;

import java.util.concurrent.TimeUnit;

/// The exponential backoff of a failing exporter: 50 ms, doubled with each further failure, up to
/// 10 s. Not thread-safe.
final class Backoff {
  private static final long FIRST_MS = 50;
  private static final long LAST_MS = 10_000;

  private long pauseMs;
  private long untilNanos;

  void failed() {
    pauseMs = pauseMs == 0 ? FIRST_MS : Math.min(2 * pauseMs, LAST_MS);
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
