package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lets the first iterations of a parallel loop run while a hold stops the others. The loop could
/// otherwise never make room for itself.
///
/// This changes the order of causes, so it is limited to what gives the same result in either
/// order: the waiting steps are [QuietSteps], and the early ones change nothing outside their own
/// iteration.
final class EarlyIterations {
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
            && KeptSignals.nextFor(root, turn.state()) == null
            && areHeldAndQuiet(root.queuedSteps().commands());
  }

  private boolean areHeldAndQuiet(List<Command> steps) {
    var quiet = new QuietSteps(turn);
    for (Command step : steps) {
      ElementInstance at = QueuedSteps.elementOf(step, turn);
      if (at == null || isPaused(at) || !quiet.leadsToWork(step, at)) return false;
      while (at != null && unfinished.add(at.key())) at = elements.get(at.aroundKey());
    }
    return true;
  }

  private boolean isPaused(ElementInstance at) {
    State state = turn.state();
    return Restraints.isPaused(state.loads().of(at.definition().key()).name(), state);
  }

  /// Whether workers may have the jobs of an element instance.
  boolean allowsWork(ElementInstance at) {
    return isAllowed && iterationOf(at) != null;
  }

  /// Whether a step may run before those that wait.
  ///
  /// @param at the step's element instance
  boolean allows(Command step, ElementInstance at) {
    ElementInstance iteration = isAllowed ? iterationOf(at) : null;
    if (iteration == null) return false;
    if (step instanceof OfferJob) return true;
    // A called instance has its own variables, and returns them in a step of its caller.
    boolean isCalled = at.processInstanceKey() != iteration.processInstanceKey();
    if (!isCalled && writesWhenLeft(at, iteration)) return false;
    if (step instanceof ActivateElement next)
      return QuietSteps.isQuiet(at.definition().model().element(next.element()));
    if (step instanceof CompleteElement(_, JsonObject variables))
      return isCalled || staysWithin(iteration, at, variables);
    return step instanceof ContinueLoop;
  }

  /// The nearest iteration of a parallel loop around an element instance, or the instance itself.
  /// Returns `null` if there is none, if a step waits in it, or if its end can end others.
  private @Nullable ElementInstance iterationOf(ElementInstance start) {
    for (ElementInstance at = start; !unfinished.contains(at.key()); ) {
      ElementInstance around = elements.get(at.aroundKey());
      if (around == null) return null;
      if (around.element() instanceof MultiInstance loop && !loop.sequential())
        return loop.completion() == null && !writesAsLast(around, loop) ? at : null;
      at = around;
    }
    return null;
  }

  /// A loop that has begun all its iterations ends with the last one, and passes on its results.
  private boolean writesAsLast(ElementInstance body, MultiInstance loop) {
    if (unfinished.contains(body.key()) || loop.results().isEmpty()) return false;
    return unfinished.contains(body.processInstanceKey());
  }

  private boolean writesWhenLeft(ElementInstance start, ElementInstance iteration) {
    for (ElementInstance at = start; ; at = elements.get(at.scopeKey())) {
      if (at.element().node().outputs() != null) return true;
      if (at.element() instanceof MultiInstance loop && !loop.results().isEmpty()) return true;
      if (at.key() == iteration.key()) return false;
    }
  }

  /// Whether each variable of a result belongs to a scope within the iteration, or is unchanged.
  private boolean staysWithin(ElementInstance iteration, ElementInstance at, JsonObject variables) {
    for (int i = 0; i < variables.size(); i++)
      if (!staysWithin(iteration, at, variables, i)) return false;
    return true;
  }

  private boolean staysWithin(
      ElementInstance iteration, ElementInstance start, JsonObject variables, int member) {
    boolean isWithin = true;
    for (ElementInstance at = start; at != null; at = elements.get(at.scopeKey())) {
      VariableScope scope = turn.state().variables().get(at.key());
      int index = scope == null ? -1 : scope.indexOf(variables.name(member));
      if (index >= 0) return isWithin || scope.hasValue(index, variables, member);
      if (at.key() == iteration.key()) isWithin = false;
    }
    return false;
  }
}
