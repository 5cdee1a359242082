package io.skep.adapter.bpmn.feel;

import java.util.function.Supplier;

/// Runs what needs more stack than threads have, on a thread that has enough for all that a
/// [Budget] allows. The caller waits. Only few expressions need it, and memory is taken as it is
/// used.
final class DeepStack {
  private static final long BYTES = 128L << 20;

  private DeepStack() {}

  static <T> T call(Supplier<T> work) {
    var result = new Result<T>();
    var thread = new Thread(null, () -> result.take(work), "deep-expression", BYTES);
    thread.setDaemon(true);
    thread.start();
    boolean interrupted = false;
    while (true) {
      try {
        thread.join();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) Thread.currentThread().interrupt();
    return result.get();
  }

  private static final class Result<T> {
    private T value;
    private RuntimeException exception;
    private Error error;

    void take(Supplier<T> work) {
      try {
        value = work.get();
      } catch (RuntimeException e) {
        exception = e;
      } catch (Error e) {
        error = e;
      }
    }

    T get() {
      if (exception != null) throw exception;
      if (error != null) throw error;
      return value;
    }
  }
}
