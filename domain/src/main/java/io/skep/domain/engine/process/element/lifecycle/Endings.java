package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.EndingsAwaited;
import io.skep.domain.engine.process.element.ElementEvent.ScopeCleared;
import io.skep.domain.engine.process.element.ElementEvent.ScopeInterrupted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.json.JsonObject;

/// A scope waits for the elements that are terminated in it, and then does what [AfterEndings]
/// says. To terminate something may take days: a called instance, or a listener whose worker is
/// away. So whoever terminates elements in a scope decides at that moment what follows, and the
/// scope keeps it.
public final class Endings {
  private Endings() {}

  /// Has a scope do something once the elements that the caller terminates in it have ended. All
  /// else in it goes on meanwhile. This replaces what it was to do before.
  ///
  /// @param then `CONTINUE`, `ASK_WORKER` or `TERMINATE`; the others follow from [#interrupt]
  public static void await(long scopeKey, AfterEndings then, Turn turn) {
    if (!turn.has(Feature.AWAITED_ENDINGS)) return;
    if (turn.state().elements().get(scopeKey).afterEndings() != then)
      turn.append(new EndingsAwaited(scopeKey, then));
  }

  /// Terminates everything in a scope, which goes on as the event says once nothing lives in it and
  /// nothing is on its way in it.
  ///
  /// @param event as in [ScopeInterrupted]
  /// @param variables what came with it
  public static void interrupt(long scopeKey, int event, JsonObject variables, Turn turn) {
    // Its termination is on its way, and ends all in it. A scope keeps only one such event.
    if (turn.state().elements().get(scopeKey).endedBy() >= 0
        && turn.has(Feature.BOUNDARY_EVENT_BEFORE_CLEARING)) return;
    turn.append(new ScopeInterrupted(scopeKey, event, variables));
    Scopes.endHandlers(scopeKey, turn);
    Scopes.terminateChildren(scopeKey, turn);
    goOnIfCleared(scopeKey, turn);
  }

  /// An element was terminated in a scope that is not terminated itself.
  static void ended(ElementInstance ended, ElementInstance scope, Turn turn) {
    if (EarlyEnds.follow(ended, turn)) return;
    if (ended.endedBy() >= 0) {
      turn.then(new EnterEvent(scope.key(), ended.endedBy(), ended.endedWith()));
      return;
    }
    if (!scope.isInterrupted()) scope.element().onChildTerminated(ended, turn);
    // A boundary event has ended the scope, whose own termination comes next.
    if (scope.endedBy() >= 0 && turn.has(Feature.AWAITED_ENDINGS)) return;
    goOn(turn.state().elements().get(scope.key()), turn);
  }

  private static void goOn(ElementInstance scope, Turn turn) {
    switch (scope.afterEndings()) {
      case COMPLETE, ENTER_EVENT -> {
        goOnIfCleared(scope.key(), turn);
        InclusiveJoin.lookAgain(scope.key(), turn);
      }
      case CONTINUE -> scope.element().continueAfterTermination(scope, turn);
      case ASK_WORKER -> {
        if (!hasTerminatingChild(scope, turn)) await(scope.key(), AfterEndings.CONTINUE, turn);
        scope.element().onChildLeft(scope, turn);
      }
      case TERMINATE -> {
        if (scope.isEmpty()) turn.then(new TerminateElement(scope.key()));
      }
      case UNKNOWN -> goOnUnannounced(scope, turn);
    }
  }

  /// Logic versions 1 to 3 did not keep what follows a modification: a scope whose last element is
  /// terminated counts as emptied by it.
  private static void goOnUnannounced(ElementInstance scope, Turn turn) {
    if (scope.element() instanceof AdHocSubProcess) {
      if (turn.has(Feature.AWAITED_ENDINGS)) scope.element().continueAfterTermination(scope, turn);
    } else if (scope.isActive() && scope.isEmpty()) {
      turn.then(new TerminateElement(scope.key()));
    } else {
      InclusiveJoin.lookAgain(scope.key(), turn);
    }
  }

  /// A token has come to its end in a scope. If the scope still waits for what a modification of
  /// logic version 3 or older has terminated, it is now known not to be emptied by it.
  static void noteArrival(ElementInstance scope, Turn turn) {
    if (!scope.hasChildren() || scope.afterEndings() != AfterEndings.UNKNOWN) return;
    ElementInstance at = scope;
    do at = turn.state().elements().get(at.firstChild());
    while (at.isActive() && at.hasChildren());
    if (at.state() == ElementState.TERMINATING) await(scope.key(), AfterEndings.CONTINUE, turn);
  }

  private static boolean hasTerminatingChild(ElementInstance scope, Turn turn) {
    for (long key = scope.firstChild(); key != 0; ) {
      ElementInstance child = turn.state().elements().get(key);
      if (child.isTerminating()) return true;
      key = child.nextSibling();
    }
    return false;
  }

  /// Has an interrupted scope go on if the last in it has ended.
  static void goOnIfCleared(long scopeKey, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    if (!scope.isInterrupted() || !scope.isEmpty()) return;
    boolean completes = scope.afterEndings() == AfterEndings.COMPLETE;
    int event = scope.interruptedBy();
    JsonObject variables = scope.endedWith();
    turn.append(new ScopeCleared(scopeKey));
    if (completes) scope.element().completeScope(scope, turn);
    else scope.element().enterInterruptingEvent(scope, event, variables, turn);
  }
}
