package io.skep.adapter.rest.camunda7;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.problem.ProblemCode;
import io.skep.http.Problem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskListenersTest {
  private final Problem waiting =
      new Problem(409, "INVALID_STATE", "any text").withCode(ProblemCode.TASK_LISTENER_RUNNING);

  @Test
  void shouldRepeatOnlyWhileAListenerRuns() {
    var claimed = new Problem(409, "INVALID_STATE", "but it has already been assigned");

    assertEquals(claimed, failure(Duration.ofMinutes(1), waiting, waiting, claimed));
  }

  @Test
  void shouldGiveUpWithAdvice() {
    Problem problem = failure(Duration.ZERO, waiting);

    assertEquals(503, problem.status());
    assertTrue(problem.detail().contains("repeat the call"), problem.detail());
  }

  private static Problem failure(Duration timeout, Problem... rejections) {
    var left = new ArrayDeque<>(List.of(rejections));
    Runnable command =
        () -> {
          throw left.remove();
        };
    return assertThrows(Problem.class, () -> TaskListeners.runAfter(timeout, command));
  }
}
