package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queues the steps of one turn whose process is paused, held, or has used up its budget.
///
/// A pause or a hold stops a token before its next element. Work that was done still completes its
/// element, so that no boundary event can overtake it. A cancellation always passes.
public final class StepGate {
  private final Turn turn;
  private final long lastKeyBefore;

  /// The instances with a queued step in this turn. Their later steps must not overtake it.
  private final Set<Long> waiting = new HashSet<>();

  private StepGate(Turn turn) {
    this.turn = turn;
    lastKeyBefore = turn.lastKey();
  }

  /// Returns a gate for the follow-ups of a turn, or `null` if no process has to wait.
  public static @Nullable StepGate ifNeeded(Turn turn) {
    boolean isNeeded = turn.state().loads().hasExhausted() || Restraints.exist(turn.state());
    return isNeeded && turn.has(Feature.PROCESS_QUEUES) ? new StepGate(turn) : null;
  }

  /// Whether a step must not run now. In that case, it has been queued.
  public boolean queues(Command step) {
    ElementInstance at = StepQueues.elementOf(step, turn);
    if (at == null || (step instanceof TerminateElement && at.scopeKey() == 0)) return false;
    long key = at.processInstanceKey();
    if (turn.state().elements().get(key).state() == ElementState.TERMINATING) return false;
    if (!waiting.contains(key) && !mustWait(step, at)) return false;
    waiting.add(key);
    turn.append(new StepsQueued(key, List.of(step)));
    return true;
  }

  private boolean mustWait(Command step, ElementInstance at) {
    State state = turn.state();
    ProcessLoad load = state.loads().of(at.definition().key());
    if (step instanceof TerminateElement) return false;
    if (load.isExhausted()) return true;
    if (step instanceof ElementStep.Entering
        || step instanceof ContinueLoop
        || step instanceof ContinueAdHoc) return Restraints.isBlocked(load, state);
    // A sequential loop enters its next iteration without a step, and a catch-up fires timers.
    boolean advances =
        step instanceof ContinueCatchUp
            || (step instanceof CompleteElement && at.key() > lastKeyBefore);
    return advances && Restraints.isPaused(load.name(), state);
  }
}
