package io.skep.adapter.history;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Threads on which searches run. There are none while nobody searches.
final class SearchThreads implements AutoCloseable {
  private static final int COUNT = 2;

  /// Who comes when so many wait is refused.
  private static final int MOST_WAITING = 1_000;

  private static final long IDLE_SECONDS = 10;

  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          COUNT,
          COUNT,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MOST_WAITING),
          Thread.ofPlatform().daemon().name("history-search-", 1).factory());

  SearchThreads() {
    pool.allowCoreThreadTimeOut(true);
  }

  /// Runs a search soon.
  ///
  /// @throws java.util.concurrent.RejectedExecutionException if too many wait
  void run(Runnable search) {
    pool.execute(search);
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
