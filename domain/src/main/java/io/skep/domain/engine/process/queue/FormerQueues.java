package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementEvent.HeldStepsMigrated;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.List;

/// Turns the steps that logic 18 or earlier has stored in a process instance into causes.
final class FormerQueues {
  private FormerQueues() {}

  static void adopt(ElementInstance process, Turn turn) {
    if (process.isSuspended() && !process.heldSteps().isEmpty()) {
      List<Command> held = process.heldSteps();
      turn.append(new HeldStepsMigrated(process.key(), List.of()));
      queueApart(held, process, turn);
    }
    if (process.queuedSteps() == null || process.delay() != null) return;
    List<Command> steps = process.queuedSteps().commands();
    boolean wereStopped = process.isQueueRestrained();
    turn.append(new StepsDequeued(process.key()));
    if (wereStopped) queueApart(steps, process, turn);
    else Delays.queue(process, new QueuedCause(Moment.FIRST, steps, 0), turn);
  }

  /// The list does not say where a cause ends. Each step that brings a result begins one.
  private static void queueApart(List<Command> steps, ElementInstance process, Turn turn) {
    int from = 0;
    for (int to = 1; to <= steps.size(); to++) {
      if (to < steps.size() && !bringsResult(steps.get(to))) continue;
      var cause = new QueuedCause(Moment.FIRST, List.copyOf(steps.subList(from, to)), 0);
      Delays.queue(process, cause, turn);
      from = to;
    }
  }

  private static boolean bringsResult(Command step) {
    return step instanceof CompleteElement || step instanceof EnterEvent;
  }
}
