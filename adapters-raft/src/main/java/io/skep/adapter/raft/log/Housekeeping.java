package io.skep.adapter.raft.log;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The threads beside those of Ratis: one that looks after all partitions at regular times, and one
/// that writes snapshots, one after the other so that partitions do not fight for the disk.
public final class Housekeeping implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(named("internal-api-housekeeping"));
  private final ExecutorService snapshots = Executors.newSingleThreadExecutor(named("snapshots"));

  private static ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }

  /// Has something done at regular times until it is cancelled. If it takes longer than the period,
  /// it is not done twice at a time. It may block, others do not wait for it.
  ///
  /// @param periodMs 1 or more
  public Cancellable every(long periodMs, Runnable task) {
    return every(periodMs, () -> true, task);
  }

  /// The same, but only at those times at which it is due: to start it wakes another thread.
  ///
  /// @param isDue never waits
  public Cancellable every(long periodMs, BooleanSupplier isDue, Runnable task) {
    return every(periodMs, isDue, task, Thread::startVirtualThread);
  }

  /// The same for something that never waits, without another thread.
  public Cancellable everyBriefly(long periodMs, Runnable task) {
    return every(periodMs, () -> true, task, Runnable::run);
  }

  private Cancellable every(
      long periodMs, BooleanSupplier isDue, Runnable task, Executor executor) {
    var running = new AtomicBoolean();
    var failures = new AtomicInteger();
    Runnable once =
        () -> {
          try {
            task.run();
            failures.set(0);
          } catch (RuntimeException e) {
            // What is looked after may be closing. If it goes on failing, somebody should know, but
            // not ten times a second.
            if (failures.incrementAndGet() % 50 == 5) {
              LOG.error("Housekeeping is failing repeatedly", e);
            }
          } finally {
            running.set(false);
          }
        };
    Runnable start =
        () -> {
          if (isDue.getAsBoolean() && running.compareAndSet(false, true)) executor.execute(once);
        };
    // All at the same moments: to wake a thread costs more than most of them.
    long periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMs);
    long firstNanos = periodNanos - Math.floorMod(System.nanoTime(), periodNanos);
    var future = clock.scheduleAtFixedRate(start, firstNanos, periodNanos, TimeUnit.NANOSECONDS);
    return () -> future.cancel(false);
  }

  public ExecutorService snapshots() {
    return snapshots;
  }

  @Override
  public void close() {
    clock.shutdownNow();
    snapshots.shutdown();
    try {
      if (!snapshots.awaitTermination(10, TimeUnit.SECONDS))
        LOG.warn("A snapshot is still being written at shutdown");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Something that goes on until it is cancelled.
  public interface Cancellable {
    void cancel();
  }
}
