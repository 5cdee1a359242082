package io.skep.adapter.access;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hashes passwords on a few threads, the lowest rank first. Callers keep it short.
final class HashQueue {
  private static final Logger LOG = LoggerFactory.getLogger(HashQueue.class);

  private final int maxThreads;
  private final BiPredicate<PasswordHash, char[]> fits;
  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingInt(Task::rank).thenComparingLong(Task::number));
  private int threads;
  private long added;
  private volatile long lastNanos = 300_000_000;

  private record Task(
      int rank, long number, PasswordHash hash, String password, Consumer<Boolean> then) {}

  /// Uses at most half of the cores, so that partitions and elections keep running.
  HashQueue() {
    this(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), PasswordHash::fits);
  }

  HashQueue(int maxThreads, BiPredicate<PasswordHash, char[]> fits) {
    this.maxThreads = maxThreads;
    this.fits = fits;
  }

  /// Queues a password for hashing.
  ///
  /// @param then receives whether the password matches; must not block
  synchronized void add(int rank, PasswordHash hash, String password, Consumer<Boolean> then) {
    tasks.add(new Task(rank, added++, hash, password, then));
    if (threads == maxThreads) return;
    // Not a virtual thread: while it computes, no other one runs on its carrier.
    Thread.ofPlatform().daemon().name("passwords").start(this::work);
    threads++;
  }

  /// How long the last hash took; a guess before the first.
  long lastNanos() {
    return lastNanos;
  }

  private void work() {
    for (Task task = next(); task != null; task = next()) {
      long start = System.nanoTime();
      boolean isRight = false;
      try {
        isRight = fits.test(task.hash(), task.password().toCharArray());
      } catch (RuntimeException e) {
        LOG.error("Could not hash a password", e);
      }
      lastNanos = System.nanoTime() - start;
      task.then().accept(isRight);
    }
  }

  private synchronized @Nullable Task next() {
    Task task = tasks.poll();
    if (task == null) threads--;
    return task;
  }
}
