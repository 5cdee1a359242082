package io.skep.port.out;

/// The system clock, trusted without a check.
public final class SystemTime implements TrustedClock {
  @Override
  public long nowMs() {
    return System.currentTimeMillis();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long settledMs() {
    return nowMs();
  }
}
