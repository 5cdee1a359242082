package io.skep.adapter.history.search;

import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The thread pools that run history searches. Lookups by key have their own pool, so they never
/// wait for a scan. Idle threads end.
public final class SearchThreads implements AutoCloseable {
  private static final int LOOKUP_THREADS = 2;

  /// The queue capacity of each pool. Further searches are rejected.
  private static final int MOST_WAITING = 1_000;

  private static final long IDLE_SECONDS = 10;

  private final ThreadPoolExecutor lookups;
  private final ThreadPoolExecutor scans;

  /// Creates the pools for local files. Scans use half of the processors, from 2 to 8 threads.
  public SearchThreads() {
    this("history-", Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 8));
  }

  /// Creates the pools for another database.
  ///
  /// @param name the prefix of the thread names
  /// @param scanThreads 1 or more
  public SearchThreads(String name, int scanThreads) {
    lookups = pool(name + "lookup-", LOOKUP_THREADS);
    scans = pool(name + "search-", scanThreads);
  }

  private static ThreadPoolExecutor pool(String name, int count) {
    var pool =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_WAITING),
            Thread.ofPlatform().daemon().name(name, 1).factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /// Returns the executor for a search, which throws [HistoryException] if its queue is full.
  ///
  /// A search that is cancelled while queued is removed and run by the cancelling thread, so it
  /// must check the cancellation first.
  ///
  /// @param isLookup see [KeyLookups]
  public Executor lane(boolean isLookup, Cancellation cancellation) {
    ThreadPoolExecutor pool = isLookup ? lookups : scans;
    return search -> {
      try {
        pool.execute(search);
      } catch (RejectedExecutionException _) {
        throw HistoryException.busy(
            pool.isShutdown()
                ? "Expected a running broker for the search, but it is stopping"
                : "Expected fewer than %d queued searches, but the limit is reached: try again later"
                    .formatted(MOST_WAITING));
      }
      Scheduler.Cancellable _ =
          cancellation.onCancel(
              () -> {
                if (pool.remove(search)) search.run();
              });
    };
  }

  @Override
  public void close() {
    lookups.shutdownNow();
    scans.shutdownNow();
  }
}
