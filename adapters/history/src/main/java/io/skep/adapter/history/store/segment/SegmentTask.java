package io.skep.adapter.history.store.segment;

import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A cancellable background task on the file of a segment or a run, which runs concurrently with
/// the writer. The tasks of all partitions share one thread, so they use at most one processor.
public final class SegmentTask<T> {
  private static final Executor THREAD =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("history-segments").factory());

  private final CompletableFuture<T> result = new CompletableFuture<>();
  private volatile boolean isWanted = true;
  private volatile long tookNanos;

  @FunctionalInterface
  public interface Work<T> {
    T run(BooleanSupplier isWanted) throws SQLException, IOException;
  }

  /// Starts a task.
  ///
  /// @param files protected from deletion while the task runs
  public static <T> SegmentTask<T> start(SegmentFiles files, Work<T> work) {
    var task = new SegmentTask<T>();
    SegmentFiles.Hold hold = files.hold();
    var _ = task.result.whenComplete((_, _) -> hold.close());
    THREAD.execute(() -> task.run(work));
    return task;
  }

  private synchronized void run(Work<T> work) {
    if (result.isDone()) return;
    long start = System.nanoTime();
    try {
      T value = work.run(() -> isWanted);
      tookNanos = System.nanoTime() - start;
      result.complete(value);
    } catch (Throwable e) {
      // The writer reports it, and would otherwise wait forever.
      result.completeExceptionally(e);
    }
  }

  public Future<T> result() {
    return result;
  }

  /// How long the work took, once it has succeeded.
  public long tookNanos() {
    return tookNanos;
  }

  /// Cancels the task, and waits until it has no file open.
  public void cancel() {
    isWanted = false;
    synchronized (this) {
      result.cancel(false);
    }
  }

  /// Runs an action when the task has ended in any way.
  public void whenDone(Runnable action) {
    var _ = result.whenComplete((_, _) -> action.run());
  }
}
