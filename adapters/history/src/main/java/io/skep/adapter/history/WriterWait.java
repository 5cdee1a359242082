package io.skep.adapter.history;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Waits for a history's writer thread, and distinguishes a busy writer from a blocked one. The
/// writer counts its steps, but one step, such as an SQLite statement or the sealing of a run, can
/// take long. Its CPU time then shows that it works.
///
/// @param steps grows whenever the writer has sealed its buffered rows
/// @param cpuNanos the CPU time of the writer thread
record WriterWait(LongSupplier steps, LongSupplier cpuNanos) {
  /// More than a thread uses that only polls a lock.
  private static final long WORKING_NANOS = Duration.ofMillis(20).toNanos();

  /// The time between two looks at the writer.
  private static final long LOOK_MS = 250;

  /// The writer has worked during the wait, but has not finished.
  static final class BusyException extends IOException {
    private static final long serialVersionUID = 1;

    BusyException() {
      super("its writer is busy with a large amount of changes, and catches up by itself");
    }
  }

  @FunctionalInterface
  interface Goal {
    /// Waits up to a time in milliseconds, and returns whether the goal is reached.
    boolean await(long ms) throws InterruptedException;
  }

  /// @param writer `null` if it has not been started
  static WriterWait of(@Nullable Thread writer, LongSupplier steps) {
    return new WriterWait(
        steps,
        () ->
            writer == null
                ? 0
                : ManagementFactory.getThreadMXBean().getThreadCpuTime(writer.threadId()));
  }

  /// Waits for a goal as long as the writer makes progress.
  ///
  /// @throws IOException if the writer has neither made a step nor worked for `idleMs` milliseconds
  /// @throws BusyException if it has worked, but made no step for `busyMs` milliseconds
  void await(Goal goal, long idleMs, long busyMs) throws IOException, InterruptedException {
    long lastSteps = steps.getAsLong();
    long lastCpuNanos = cpuNanos.getAsLong();
    long sinceStepMs = 0;
    long sinceWorkMs = 0;
    while (!goal.await(LOOK_MS)) {
      long nowSteps = steps.getAsLong();
      long nowCpuNanos = cpuNanos.getAsLong();
      sinceStepMs = nowSteps == lastSteps ? sinceStepMs + LOOK_MS : 0;
      lastSteps = nowSteps;
      sinceWorkMs += LOOK_MS;
      if (sinceStepMs == 0 || nowCpuNanos - lastCpuNanos >= WORKING_NANOS) {
        sinceWorkMs = 0;
        lastCpuNanos = nowCpuNanos;
      }
      if (sinceWorkMs >= idleMs)
        throw new IOException(
            "the disk has accepted no writes for %d seconds".formatted(sinceWorkMs / 1_000));
      if (sinceStepMs >= busyMs) throw new BusyException();
    }
  }
}
