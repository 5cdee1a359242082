package io.skep.adapter.history;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A wait for a history's writer thread. If it times out, the thread's CPU time shows whether the
/// writer was busy or blocked by its disk: one SQLite statement can take long without any other
/// sign of progress.
final class WriterWait {
  /// More than a thread uses that only polls a lock.
  private static final long WORKING_NANOS = Duration.ofMillis(20).toNanos();

  private final @Nullable Thread writer;
  private final long cpuNanosBefore;

  /// The writer has worked during the wait, but has not finished.
  static final class BusyException extends IOException {
    private static final long serialVersionUID = 1;

    BusyException() {
      super("its writer is busy with a large amount of changes, and catches up by itself");
    }
  }

  /// Begins the wait.
  ///
  /// @param writer `null` if it has not been started
  WriterWait(@Nullable Thread writer) {
    this.writer = writer;
    cpuNanosBefore = cpuNanos();
  }

  /// Why the writer has not finished within a timeout in milliseconds.
  IOException timedOut(long ms) {
    return cpuNanos() - cpuNanosBefore >= WORKING_NANOS
        ? new BusyException()
        : new IOException("the disk has accepted no writes for %d seconds".formatted(ms / 1_000));
  }

  private long cpuNanos() {
    return writer == null
        ? 0
        : ManagementFactory.getThreadMXBean().getThreadCpuTime(writer.threadId());
  }
}
