package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Queues the steps of one turn whose process is paused, held, or has used up its budget, in the
/// log entries of logic 18. Later entries have the [CauseGate].
///
/// A token stops before its next element. Work that was done still completes its element, so that
/// no boundary event can overtake it. A cancellation always passes.
public final class StepGate {
  private final Turn turn;
  private final long lastKeyBefore;

  /// The instances with a step that has to wait in this turn, by their keys.
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  /// @param steps those that are not stored yet
  private record Waiting(List<Command> steps, boolean areRestrained) {}

  private StepGate(Turn turn) {
    this.turn = turn;
    lastKeyBefore = turn.lastKey();
  }

  /// Returns a gate for the follow-ups of a turn, or `null` if no process has to wait.
  public static @Nullable StepGate ifNeeded(Turn turn) {
    boolean isNeeded = turn.state().loads().hasExhausted() || Restraints.exist(turn.state());
    return isNeeded && !turn.replays(Replayed.ONE_BACKLOG) ? new StepGate(turn) : null;
  }

  /// Makes the gateway resend the completion of a job or user task whose expressions do not fit
  /// into this log entry. In a queue, its acknowledged result could be lost to an interruption.
  ///
  /// @return whether the command has been answered
  public static boolean defers(Part work, Turn turn) {
    if (!turn.state().loads().hasExhausted() || turn.replays(Replayed.ONE_BACKLOG)) return false;
    if (turn.has(Feature.WHOLE_CAUSES)) return false;
    if (!isTooCostly(turn.state().elements().get(work.elementInstanceKey()), turn)) return false;
    turn.answer(new Answer.Redirected(turn.state().partitionId()));
    return true;
  }

  /// Whether completing an element may evaluate expressions, for which its process has no budget.
  private static boolean isTooCostly(ElementInstance at, Turn turn) {
    if (!turn.state().loads().of(at.definition().key()).isOutOfSteps) return false;
    ElementInstance scope = turn.state().elements().get(at.scopeKey());
    return at.element().node().outputs() != null
        || (scope != null && scope.element() instanceof MultiInstance);
  }

  /// Whether a step must not run now. In that case, [#store] queues it.
  public boolean queues(Command step) {
    // A catch-up has to find the steps that it waits for.
    if (step instanceof ContinueCatchUp) store();
    ElementInstance at = StepQueues.elementOf(step, turn);
    if (at == null || (step instanceof TerminateElement && at.scopeKey() == 0)) return false;
    long key = at.processInstanceKey();
    if (turn.state().elements().get(key).state() == ElementState.TERMINATING) return false;
    ProcessLoad load = turn.state().loads().of(at.definition().key());
    if (!mustWait(step, at, load, waiting.containsKey(key))) return false;
    waiting
        .computeIfAbsent(key, _ -> new Waiting(new ArrayList<>(), !load.isExhausted()))
        .steps()
        .add(step);
    return true;
  }

  /// @param isBehindOthers whether an earlier step of the instance waits. Under a hold or a pause,
  ///   steps that end elements overtake it, because they make room
  private boolean mustWait(
      Command step, ElementInstance at, ProcessLoad load, boolean isBehindOthers) {
    if (load.isExhausted()) {
      if (step instanceof CompleteElement && at.key() <= lastKeyBefore)
        return at.element() instanceof Container || isTooCostly(at, turn);
      return isBehindOthers || !(step instanceof TerminateElement);
    }
    if (step instanceof ElementStep.Entering || step instanceof ContinueLoop)
      return (isBehindOthers || Restraints.isBlocked(load, turn.state()))
          && !Restraints.allowsFirstElement(at, load, turn.state());
    // A sequential loop enters its next iteration without a step, and a catch-up fires timers.
    boolean advances =
        step instanceof ContinueCatchUp
            || (step instanceof CompleteElement && at.key() > lastKeyBefore);
    return advances && Restraints.isPaused(load.name(), turn.state());
  }

  /// Queues the steps that have to wait. Call it after the turn's last step.
  public void store() {
    waiting.forEach(
        (key, own) -> {
          if (!own.steps().isEmpty() && turn.state().elements().get(key) != null)
            turn.append(new StepsQueued(key, List.copyOf(own.steps()), own.areRestrained()));
          own.steps().clear();
        });
  }
}
