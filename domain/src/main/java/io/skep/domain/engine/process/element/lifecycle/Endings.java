package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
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

/// Makes a scope wait for its terminated children, and then runs its [AfterEndings] action. A
/// termination may take days, for example if a called instance or a listener waits for a worker.
/// The code that terminates the children therefore chooses the action immediately, and the scope
/// stores it.
public final class Endings {
  private Endings() {}

  /// Sets the action that a scope takes once the children that the caller terminates have ended.
  /// Other children keep running meanwhile. This replaces any earlier action.
  ///
  /// @param then `CONTINUE`, `ASK_WORKER` or `TERMINATE`; the others follow from [#interrupt]
  public static void await(long scopeKey, AfterEndings then, Turn turn) {
    if (turn.replays(Replayed.UNAWAITED_ENDINGS)) return;
    if (turn.state().elements().get(scopeKey).afterEndings() != then)
      turn.append(new EndingsAwaited(scopeKey, then));
  }

  /// Terminates all children of a scope. Once no child or token is left, the scope continues as the
  /// event requires.
  ///
  /// @param event as in [ScopeInterrupted]
  /// @param variables the event's payload
  public static void interrupt(long scopeKey, int event, JsonObject variables, Turn turn) {
    // The scope's own termination is pending and ends all children. It stores only one such event.
    if (turn.state().elements().get(scopeKey).endedBy() >= 0
        && !turn.replays(Replayed.CLEARING_AFTER_BOUNDARY_EVENT)) return;
    turn.append(new ScopeInterrupted(scopeKey, event, variables));
    Scopes.endHandlers(scopeKey, turn);
    Scopes.terminateChildren(scopeKey, turn);
    goOnIfCleared(scopeKey, turn);
  }

  /// Continues after an element was terminated in a scope that is not terminated itself.
  static void ended(ElementInstance ended, ElementInstance scope, Turn turn) {
    if (EarlyEnds.follow(ended, turn)) return;
    if (ended.endedBy() >= 0) {
      turn.then(new EnterEvent(scope.key(), ended.endedBy(), ended.endedWith()));
      return;
    }
    if (!scope.isInterrupted()) scope.element().onChildTerminated(ended, turn);
    // A boundary event has ended the scope, whose own termination comes next.
    if (scope.endedBy() >= 0 && !turn.replays(Replayed.UNAWAITED_ENDINGS)) return;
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

  /// Logic versions 1 to 3 stored no action for a modification. A scope whose last child is
  /// terminated then counts as emptied by the modification.
  private static void goOnUnannounced(ElementInstance scope, Turn turn) {
    if (scope.element() instanceof AdHocSubProcess) {
      if (!turn.replays(Replayed.UNAWAITED_ENDINGS))
        scope.element().continueAfterTermination(scope, turn);
    } else if (scope.isActive() && scope.isEmpty()) {
      turn.then(new TerminateElement(scope.key()));
    } else {
      InclusiveJoin.lookAgain(scope.key(), turn);
    }
  }

  /// Records that a token has ended in a scope. If the scope still waits for a termination by a
  /// modification of logic version 3 or older, this shows that the modification has not emptied it.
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

  /// Continues an interrupted scope if its last child has ended.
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
