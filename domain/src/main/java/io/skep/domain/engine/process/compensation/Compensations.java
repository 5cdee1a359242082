package io.skep.domain.engine.process.compensation;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.compensation.CompensationEvent.*;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.ProcessModel;

/// Records completed activities, and runs their compensation handlers.
public final class Compensations {
  private Compensations() {}

  /// Records in the enclosing scope how to compensate a completing element and the activities that
  /// completed inside it.
  public static void remember(ElementInstance completing, Turn turn) {
    boolean isScope = completing.element() instanceof Container;
    if (completing.scopeKey() == 0
        || (completing.element().node().boundaryEvents().isEmpty() && !isScope)) return;
    ElementInstance scope = turn.state().elements().get(completing.scopeKey());
    // A compensation handler is not compensated itself.
    if (!(scope.element() instanceof Container)) return;
    for (long inner : completing.parts(PartKind.COMPENSATION))
      create(turn.state().compensations().get(inner).event(), scope, turn);
    ProcessModel model = completing.definition().model();
    for (int event : completing.element().node().boundaryEvents()) {
      if (((BoundaryEvent) model.element(event)).event() instanceof CompensationDefinition)
        create(event, scope, turn);
    }
  }

  private static void create(int event, ElementInstance scope, Turn turn) {
    turn.append(new CompensationCreated(turn.nextKey(), scope.place(), event));
  }

  /// Starts the handlers of all completed activities in the scope of a throw event, all at once. If
  /// the event is in an event sub-process or an ad-hoc sub-process, this includes the enclosing
  /// scope.
  ///
  /// @param activity the index of the only activity to compensate, or [CompensationThrowEvent#ALL]
  /// @return whether there is anything to compensate
  public static boolean trigger(ElementInstance thrower, int activity, Turn turn) {
    boolean any = false;
    ElementInstance scope = thrower;
    do {
      scope = turn.state().elements().get(scope.scopeKey());
      long[] completed = scope.parts(PartKind.COMPENSATION);
      for (int i = completed.length - 1; i >= 0; i--) {
        int event = turn.state().compensations().get(completed[i]).event();
        if (!isPartOf(event, activity, scope.definition().model())) continue;
        turn.append(new CompensationTriggered(completed[i], thrower.place(), event));
        Scopes.occur(thrower.key(), event, Turn.nothing(), turn);
        any = true;
      }
    } while (scope.element().compensatesOutward());
    return any;
  }

  /// Whether a boundary event is attached to the activity, or to an activity inside it.
  private static boolean isPartOf(int event, int activity, ProcessModel model) {
    if (activity == CompensationThrowEvent.ALL) return true;
    int at = ((BoundaryEvent) model.element(event)).attachedTo();
    while (at != activity && at >= 0) at = model.element(at).node().scope();
    return at == activity;
  }

  /// Removes a compensation because its owner ends. The owner is the scope in which the activity
  /// completed, or the throw event that triggered the compensation.
  public static void end(long key, ElementInstance holder, Turn turn) {
    int event = turn.state().compensations().get(key).event();
    boolean isDone = holder.element() instanceof CompensationThrowEvent && holder.isCompleting();
    turn.append(
        isDone
            ? new CompensationCompleted(key, holder.place(), event)
            : new CompensationDeleted(key, holder.place(), event));
  }
}
