package io.skep.partition.log;

import io.skep.port.out.Clock;

/// The time of a partition, which goes back only by a reset. Where this machine's clock is behind
/// it, because it was set back or because the last leader's was ahead, the partition's time
/// advances a little slower than real time until the clock has caught up.
public final class PartitionClock implements Clock {
  /// An hour is made up for in two and a half days, and a span of an hour takes a minute longer
  /// meanwhile.
  private static final int SLOWER_BY = 64;

  private final Clock machine;
  private long lastMs = Long.MIN_VALUE;

  /// When the machine's clock was last not behind, and what it was then.
  private long sinceNanos;

  private long sinceMs;

  public PartitionClock(Clock machine) {
    this.machine = machine;
  }

  /// Keeps the clock from going back before a time.
  ///
  /// @param timeMs of the partition's last turn, epoch milliseconds
  public synchronized void goOnFrom(long timeMs) {
    if (timeMs > lastMs) startFrom(timeMs, machine.nanoTime());
  }

  /// Forgets the times that were read so far, which may have been later.
  ///
  /// @param timeMs the earliest time from now on, epoch milliseconds
  public synchronized void restartFrom(long timeMs) {
    startFrom(timeMs, machine.nanoTime());
  }

  @Override
  public synchronized long nowMs() {
    long nanos = machine.nanoTime();
    long machineMs = machine.nowMs();
    if (machineMs >= lastMs) {
      startFrom(machineMs, nanos);
    } else {
      long passed = nanos - sinceNanos;
      lastMs = Math.max(lastMs, sinceMs + (passed - passed / SLOWER_BY) / 1_000_000);
    }
    return lastMs;
  }

  private void startFrom(long timeMs, long nanos) {
    lastMs = timeMs;
    sinceMs = timeMs;
    sinceNanos = nanos;
  }

  @Override
  public long nanoTime() {
    return machine.nanoTime();
  }
}
