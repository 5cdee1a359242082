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

  /// An element is about to be completed. The scope around it remembers how it is undone, and how
  /// that is undone which was completed in it.
  public static void remember(ElementInstance completing, Turn turn) {
    boolean isScope = completing.element() instanceof Container;
    if (completing.scopeKey() == 0
        || (completing.element().node().boundaryEvents().isEmpty() && !isScope)) return;
    ElementInstance scope = turn.state().elements().get(completing.scopeKey());
    // What was done to undo something is not undone itself.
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

  /// Has everything undone at once that was completed in the scope of an event; in the scope around
  /// it, too, if the event lies in an event sub-process or an ad-hoc one.
  ///
  /// @param activity index of the only activity to be undone, or [CompensationThrowEvent#ALL]
  /// @return whether there is anything to be undone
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

  /// Whether an event belongs to an activity, or to one within it.
  private static boolean isPartOf(int event, int activity, ProcessModel model) {
    if (activity == CompensationThrowEvent.ALL) return true;
    int at = ((BoundaryEvent) model.element(event)).attachedTo();
    while (at != activity && at >= 0) at = model.element(at).node().scope();
    return at == activity;
  }

  /// The instance to which it belongs ends: the scope in which something was completed, or the
  /// event that has had it undone.
  public static void end(long key, ElementInstance holder, Turn turn) {
    int event = turn.state().compensations().get(key).event();
    boolean isDone = holder.element() instanceof CompensationThrowEvent && holder.isCompleting();
    turn.append(
        isDone
            ? new CompensationCompleted(key, holder.place(), event)
            : new CompensationDeleted(key, holder.place(), event));
  }
}
