package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides whether a pause, a hold, a suspension or a used-up budget stops a step, during one turn.
///
/// A pause and a hold stop a token before its next element. Work that was done still completes its
/// element, and a termination always passes.
final class StepDelays {
  /// Causes that wait behind a step may be the ones that make room. For them, a held process may
  /// pass its limit by a tenth, and by at least this many elements.
  private static final int LEAST_MARGIN = 100;

  private final State state;
  private final long lastKeyBefore;

  /// The sizes of the held processes before their first steps.
  private final Map<ProcessName, Long> elementsBefore = new HashMap<>();

  StepDelays(Turn turn) {
    state = turn.state();
    lastKeyBefore = turn.lastKey();
  }

  /// What a step has to wait for, `null` if it may run.
  ///
  /// @param at the step's element instance
  Delay.@Nullable Status of(Command step, ElementInstance at, ElementInstance root) {
    if (step instanceof TerminateElement || QueuedSteps.isUpkeep(step)) return null;
    if (state.elements().suspended().has(at.processInstanceKey())) return Delay.Status.SUSPENDED;
    ProcessLoad load = state.loads().of(at.definition().key());
    boolean isRestrained =
        Restraints.isPaused(load.name(), state)
            ? isStoppedByPause(step, at)
            : isStoppedByHold(step, at, root, load);
    if (isRestrained) return Delay.Status.RESTRAINED;
    return load.isExhausted() ? Delay.Status.READY : null;
  }

  private boolean isStoppedByPause(Command step, ElementInstance at) {
    if (step instanceof ElementStep.Entering next)
      return Holds.of(state).isSafeMode() || !onlyWaits(next, at);
    // A sequential loop enters its next iteration without a step, and a catch-up fires timers.
    return step instanceof BeginElement
        || step instanceof ContinueLoop
        || step instanceof ContinueCatchUp
        || (step instanceof TriggerQueuedTimer(_, boolean isManual, _) && !isManual)
        || (step instanceof CompleteElement && isNew(at));
  }

  /// The last key that was given out before this turn.
  long lastKeyBefore() {
    return lastKeyBefore;
  }

  /// Whether an element instance was created in this turn.
  boolean isNew(ElementInstance at) {
    return at.key() > lastKeyBefore;
  }

  /// Whether entering an element does no more than open its subscriptions, or show that its event
  /// has occurred.
  private static boolean onlyWaits(ElementStep.Entering step, ElementInstance scope) {
    Element next = scope.definition().model().element(step.element());
    if (!next.node().listeners().isEmpty()) return false;
    if (step instanceof EnterEvent) return next.type().isEvent();
    return next instanceof IntermediateCatchEvent
        || next instanceof ReceiveTask
        || next instanceof EventBasedGateway;
  }

  /// Whether a step that a pause stops may still create its element instance, so that an operator
  /// can find the token and move it.
  boolean showsToken(Command step, ElementInstance scope) {
    if (!(step instanceof ActivateElement || step instanceof EnterElement)) return false;
    ProcessName process = state.loads().of(scope.definition().key()).name();
    return Pauses.of(state).has(process)
        && !Holds.of(state).isSafeMode()
        && !state.elements().suspended().has(scope.processInstanceKey());
  }

  private boolean isStoppedByHold(
      Command step, ElementInstance at, ElementInstance root, ProcessLoad load) {
    Hold hold = Holds.of(state).find(load.name());
    if (hold == null) return false;
    long before = elementsBefore.computeIfAbsent(load.name(), _ -> load.elements());
    if (!(step instanceof ElementStep.Entering || step instanceof ContinueLoop)) return false;
    if (!hold.isReachedBy(load) || load.elements() < before) return false;
    long margin = Math.max(LEAST_MARGIN, hold.maxElements() / 10);
    if (!root.laterCauses().isEmpty() && load.elements() < hold.maxElements() + margin)
      return false;
    return !Restraints.allowsFirstElement(at, load, state);
  }
}
