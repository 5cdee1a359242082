package io.skep.adapter.rest.camunda7;

import io.skep.domain.problem.ProblemCode;
import io.skep.domain.time.Backoff;
import io.skep.http.Problem;
import java.time.Duration;

/// The engine rejects a change to a user task while one of its listeners runs. Clients of Camunda 7
/// do not expect that, because its listeners end before the task becomes visible.
final class TaskListeners {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Backoff BACKOFF = new Backoff(20, 500);

  private TaskListeners() {}

  /// Runs a command, and repeats it while a listener blocks it. Call this on a virtual thread.
  ///
  /// @throws Problem 503 if a listener is still running after 10 s
  static void runAfter(Runnable command) {
    runAfter(TIMEOUT, command);
  }

  static void runAfter(Duration timeout, Runnable command) {
    long began = System.nanoTime();
    for (long pauseMs = BACKOFF.firstMs(); ; pauseMs = BACKOFF.after(pauseMs)) {
      try {
        command.run();
        return;
      } catch (Problem e) {
        if (!e.hasCode(ProblemCode.TASK_LISTENER_RUNNING)) throw e;
      }
      if (System.nanoTime() - began >= timeout.toNanos()) throw stillRunning(timeout);
      try {
        Thread.sleep(pauseMs);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw stillRunning(timeout);
      }
    }
  }

  private static Problem stillRunning(Duration timeout) {
    return new Problem(
        503,
        "UNAVAILABLE",
        "Expected the task's listener to finish within %d s, but it has not. Check that its worker is running and that it has no incident, and repeat the call"
            .formatted(timeout.toSeconds()));
  }
}
