package io.skep.partition.history;

import io.skep.domain.time.Backoff;
import io.skep.port.out.Scheduler;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs the asynchronous steps of [HistoryRecovery] under a lock, on the thread that completes the
/// awaited stage. Each step belongs to the attempt that scheduled it, and is skipped if that
/// attempt has been abandoned.
final class RecoverySteps {
  private static final long FIRST_PAUSE_MS = 100;

  private final Object lock;
  private final Scheduler scheduler;
  private final Consumer<Throwable> failed;

  /// Compared by identity.
  private volatile Object attempt = new Object();

  private int retries;

  /// @param failed handles exceptions of steps and, by default, failures of stages
  RecoverySteps(Object lock, Scheduler scheduler, Consumer<Throwable> failed) {
    this.lock = lock;
    this.scheduler = scheduler;
    this.failed = failed;
  }

  /// Cancels all scheduled steps.
  void abandon() {
    attempt = new Object();
  }

  /// Returns a thread-safe test of whether the current attempt is still active.
  BooleanSupplier current() {
    Object present = attempt;
    return () -> present.equals(attempt);
  }

  /// Wraps a step as a callback that takes the lock, and runs only while this attempt is active.
  <T> Consumer<T> callback(Consumer<T> step) {
    BooleanSupplier isCurrent = current();
    return value -> {
      synchronized (lock) {
        if (!isCurrent.getAsBoolean()) return;
        try {
          step.accept(value);
        } catch (RuntimeException e) {
          failed.accept(e);
        }
      }
    };
  }

  <T> void then(CompletionStage<T> stage, Consumer<T> next) {
    then(stage, next, failed);
  }

  <T> void then(CompletionStage<T> stage, Consumer<T> next, Consumer<Throwable> otherwise) {
    Consumer<T> onValue = callback(next);
    Consumer<Throwable> onFailure = callback(otherwise);
    var _ =
        stage.whenComplete(
            (value, failure) -> {
              if (failure == null) onValue.accept(value);
              else
                onFailure.accept(
                    failure instanceof CompletionException ? failure.getCause() : failure);
            });
  }

  void later(long delayMs, Runnable step) {
    Consumer<Runnable> run = callback(Runnable::run);
    scheduler.schedule(delayMs, () -> run.accept(step));
  }

  /// Runs a step after a pause that doubles each time, until the attempts have [#succeeded].
  void retry(long longestMs, Runnable step) {
    later(new Backoff(FIRST_PAUSE_MS, longestMs).afterPauses(retries++), step);
  }

  void succeeded() {
    retries = 0;
  }
}
