package io.skep.port.out;

import java.util.concurrent.CompletableFuture;

/// Runs things later.
public interface Scheduler {

  /// Runs a task once, not before the delay is over. Tasks must be short: they share one thread.
  ///
  /// @param delayMs 0 or more
  Cancellable schedule(long delayMs, Runnable task);

  /// Runs a task that may wait or take long, at once and on a thread of its own. The task does not
  /// keep the process alive.
  ///
  /// @param name of the thread
  void runBlocking(String name, Runnable task);

  /// Pauses a blocking task. A task that waits only here and in [#join] can run in simulated time.
  default void sleep(long ms) throws InterruptedException {
    Thread.sleep(ms);
  }

  /// Waits for a result in a blocking task, as [CompletableFuture#join] does.
  default <T> T join(CompletableFuture<T> result) {
    return result.join();
  }

  /// Something that was arranged and can be called off.
  interface Cancellable {
    /// Calls it off if it has not begun. Harmless otherwise.
    void cancel();
  }
}
