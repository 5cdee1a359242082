package io.skep.adapter.access;

import io.skep.port.out.Clock;
import java.util.concurrent.atomic.AtomicLong;

/// The time of this machine, which a test can put ahead.
public final class SettableClock implements Clock {
  private final AtomicLong aheadMs = new AtomicLong();

  public void advance(long ms) {
    aheadMs.addAndGet(ms);
  }

  @Override
  public long nowMs() {
    return System.currentTimeMillis() + aheadMs.get();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }
}
