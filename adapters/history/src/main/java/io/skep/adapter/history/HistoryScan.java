package io.skep.adapter.history;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// Verifies all history files of a broker in rounds, on one thread. It finds damage that no reader
/// meets, such as on a follower, while other replicas still have the data.
final class HistoryScan {
  /// The least pause after a file, as a multiple of the processor time that it took. So the scan
  /// uses at most 0.5% of a processor. Elapsed time would stall it on a busy machine.
  private static final int PAUSE_FACTOR = 200;

  /// The pause also limits the reads to 1 MB a second, which is 86 GB a day.
  private static final long BYTES_PER_MS = 1_000;

  private static final Duration BETWEEN_ROUNDS = Duration.ofMinutes(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final Collection<PartitionFiles> partitions;
  private @Nullable Thread thread;

  /// The thread's processor time at its last pause.
  private long pausedAtCpuNanos;

  /// What follows the check of a file.
  @FunctionalInterface
  interface Pause {
    void after(long bytes) throws InterruptedException;
  }

  /// @param partitions a view that follows changes
  HistoryScan(Collection<PartitionFiles> partitions) {
    this.partitions = partitions;
  }

  /// Starts the thread, unless it has been started.
  synchronized void start() {
    if (thread == null) thread = Thread.ofPlatform().daemon().name("history-scan").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(BETWEEN_ROUNDS);
        round(this::pause);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void pause(long bytes) throws InterruptedException {
    long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    long forProcessorMs = PAUSE_FACTOR * (cpuNanos - pausedAtCpuNanos) / 1_000_000;
    pausedAtCpuNanos = cpuNanos;
    Thread.sleep(Math.max(forProcessorMs, bytes / BYTES_PER_MS));
  }

  /// Verifies each file once.
  void round(Pause pause) throws InterruptedException {
    for (PartitionFiles files : partitions) files.scan(pause);
  }

  /// Ends the thread. Call it after the partitions' files are closed, which cancels a long check.
  synchronized void stop() {
    if (thread == null) return;
    thread.interrupt();
    try {
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    thread = null;
  }
}
