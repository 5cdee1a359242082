package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.queue.DelayCommand.AdvanceDeadline;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lets the first iterations of a parallel loop run while a hold stops the others. The loop could
/// otherwise never make room for itself.
///
/// This changes the order of causes, so it is limited to what gives the same result in either
/// order: the waiting steps are [QuietSteps], the early ones stay within their own iteration, and
/// the variables that they set outside it are kept as [Overwritten].
final class EarlyIterations {
  /// With this many [Overwritten] variables, further results wait. Each read searches them.
  private static final int MAX_OVERWRITTEN = 100;

  private final Turn turn;
  private final ElementInstanceTable elements;

  /// The keys of the element instances in or below which a step waits.
  private final Set<Long> unfinished = new HashSet<>();

  private final boolean isAllowed;

  /// @param root an instance whose current cause is stopped
  EarlyIterations(ElementInstance root, Turn turn) {
    this.turn = turn;
    elements = turn.state().elements();
    isAllowed =
        root.queuedSteps() != null
            && requireNonNull(root.delay()).overwritten().size() < MAX_OVERWRITTEN
            && KeptSignals.nextFor(root, turn.state()) == null
            && areHeldAndQuiet(root.queuedSteps().commands());
  }

  private boolean areHeldAndQuiet(List<Command> steps) {
    var quiet = new QuietSteps(turn);
    for (Command step : steps) {
      ElementInstance at = QueuedSteps.elementOf(step, turn);
      if (at == null || isPaused(at) || !quiet.leadsToWork(step, at)) return false;
      for (; at != null && unfinished.add(at.key()); at = elements.get(at.aroundKey()))
        if (at.scopeKey() == 0 && hasConditions(at.definition().model())) return false;
    }
    return true;
  }

  /// A conditional event reacts to an early value before the waiting steps have run, or misses it.
  private static boolean hasConditions(ProcessModel model) {
    return Subscriptions.awaitsAny(model, ConditionDefinition.class);
  }

  private boolean isPaused(ElementInstance at) {
    State state = turn.state();
    return Restraints.isPaused(state.loads().of(at.definition().key()).name(), state);
  }

  /// Whether the waiting steps can read the variables of a scope.
  boolean isReadLater(ElementInstance scope) {
    return unfinished.contains(scope.key());
  }

  /// Whether an element instance may continue before the steps that wait. It must be in an
  /// iteration of a parallel loop, in which no step waits, and whose end ends nothing else.
  boolean allowsWork(ElementInstance start) {
    for (ElementInstance at = start; isAllowed && !unfinished.contains(at.key()); ) {
      ElementInstance around = elements.get(at.aroundKey());
      if (around == null) return false;
      if (around.element() instanceof MultiInstance loop
          && !loop.sequential()
          && loop.completion() == null
          && !endsLoop(at, around)) return true;
      at = around;
    }
    return false;
  }

  /// The token of a loop that has ended could reach a join ahead of a waiting one.
  private boolean endsLoop(ElementInstance iteration, ElementInstance body) {
    return !unfinished.contains(body.key())
        && unfinished.contains(body.processInstanceKey())
        && body.firstChild() == iteration.key()
        && iteration.nextSibling() == 0;
  }

  /// Whether a step may run before those that wait.
  ///
  /// @param at the step's element instance
  boolean allows(Command step, ElementInstance at) {
    if (step instanceof AdvanceDeadline) return isAllowed;
    if (!allowsWork(at)) return false;
    if (step instanceof ActivateElement next)
      return QuietSteps.staysInScope(at.definition().model().element(next.element()));
    return step instanceof OfferJob
        || step instanceof CompleteElement
        || step instanceof ContinueLoop;
  }
}
