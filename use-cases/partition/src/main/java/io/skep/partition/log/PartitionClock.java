package io.skep.partition.log;

import io.skep.port.out.Clock;

/// The clock from which a leader stamps log entries. It moves backward only by a reset. If the
/// machine's clock is behind, because it was set back or the last leader's clock was ahead, this
/// clock runs slightly slower than real time until the machine's clock has caught up.
public final class PartitionClock implements Clock {
  /// Running slower by 1/64 corrects an hour in about two and a half days. Meanwhile, an hour takes
  /// about a minute longer.
  private static final int SLOWER_BY = 64;

  private final Clock machine;
  private long lastMs = Long.MIN_VALUE;

  /// The reference point from which this clock advances while the machine's clock is behind.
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
