package io.skep.adapter.access;

import io.skep.port.out.Clock;
import java.util.function.Consumer;

/// Logs at most one warning a minute, for faults that any caller can repeat. Thread-safe.
public final class RareWarning {
  private static final long PAUSE_NANOS = 60_000_000_000L;

  private final Consumer<String> log;
  private final Clock clock;
  private long nextNanos;

  public RareWarning(Consumer<String> log, Clock clock) {
    this.log = log;
    this.clock = clock;
    nextNanos = clock.nanoTime();
  }

  public void warn(String message) {
    if (isDue()) log.accept(message + " (logged at most once a minute)");
  }

  private synchronized boolean isDue() {
    long nowNanos = clock.nanoTime();
    if (nowNanos - nextNanos < 0) return false;
    nextNanos = nowNanos + PAUSE_NANOS;
    return true;
  }
}
