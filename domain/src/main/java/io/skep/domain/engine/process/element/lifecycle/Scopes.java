package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.ScopeInterrupted;
import io.skep.domain.engine.process.element.ElementEvent.TokenDropped;
import io.skep.domain.engine.process.element.ElementEvent.TokenMade;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Flow scopes: their start, the tokens that enter them, and what follows when a child ends.
public final class Scopes {
  private Scopes() {}

  /// Creates an instance of a scope whose start event has occurred.
  ///
  /// @param startEvent the index of the event
  /// @param variables the event's payload
  static void enter(Place place, Cause cause, int startEvent, JsonObject variables, Turn turn) {
    enter(place, cause, startEvent, variables, InstanceDetails.NONE, turn);
  }

  /// The same for a process instance with details.
  static void enter(
      Place place,
      Cause cause,
      int startEvent,
      JsonObject variables,
      InstanceDetails details,
      Turn turn) {
    turn.append(new ElementActivating(place, cause, turn.startTimeMs()));
    Elements.started(place.key(), details, turn);
    turn.append(new ScopeInterrupted(place.key(), startEvent, variables));
    // An unmapped payload ends up in the process scope anyway, and the expressions of the process's
    // subscriptions may need it.
    boolean isMapped = place.definition().model().element(startEvent).node().outputs() != null;
    ElementInstance self = turn.state().elements().get(place.key());
    if (place.scopeKey() == 0 && (!isMapped || Camunda7Rules.applyTo(self, turn)))
      Variables.setLocal(place.key(), place.key(), variables, turn);
    Elements.beginScope(place.key(), turn);
  }

  /// Opens a scope's subscriptions, activates the scope, and enters its start event.
  public static void begin(ElementInstance self, Turn turn) {
    if (!Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    if (self.isInterrupted()) {
      Endings.goOnIfCleared(self.key(), turn);
      return;
    }
    var container = (Container) self.element();
    if (container.hasStartToken()) turn.append(new TokenMade(self.key()));
    turn.then(new ActivateElement(self.key(), container.startEvent(), ActivateElement.START));
  }

  /// How the first element of a scope is entered.
  public static Cause causeOfFirst(ElementInstance scope) {
    return scope.element().hasStartToken() ? Cause.TOKEN : Cause.START;
  }

  /// Stops waiting for the events of all event sub-processes in a scope.
  static void endHandlers(long scopeKey, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    // Backward, so that the remaining parts keep their indexes.
    for (int i = scope.partCount() - 1; i >= 0; i--) {
      PartKind kind = scope.partKind(i);
      long key = scope.partKey(i);
      if (turn.state().elements().parts(kind).get(key) instanceof Subscription<?> awaited
          && scope.definition().model().element(awaited.event()) instanceof HandlerStartEvent)
        kind.end(key, scope, turn);
    }
  }

  public static void terminateChildren(long scopeKey, Turn turn) {
    for (long child = turn.state().elements().get(scopeKey).firstChild();
        child != 0;
        child = turn.state().elements().get(child).nextSibling()) {
      turn.then(new TerminateElement(child));
    }
  }

  /// Discards a token that arrives in an interrupted scope.
  static void dropToken(long scopeKey, Turn turn) {
    turn.append(new TokenDropped(scopeKey));
    Endings.goOnIfCleared(scopeKey, turn);
  }

  /// Enters the event for which a scope was cleared.
  public static void enterCleared(
      ElementInstance scope, int event, JsonObject variables, Turn turn) {
    // If nothing can happen before the start event, the scope counts no token for it.
    if (scope.definition().model().element(event).type() == ElementType.START_EVENT
        && !scope.element().hasStartToken())
      turn.then(new EnterEvent(scope.key(), event, variables));
    else occur(scope.key(), event, variables, turn);
  }

  /// Notifies a scope that a child has ended without an outgoing flow.
  public static void left(long scopeKey, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    Endings.noteArrival(scope, turn);
    scope.element().onChildLeft(scope, turn);
  }

  /// Completes a scope that is empty. Otherwise checks whether an inclusive join can fire now.
  public static void completeIfEmpty(ElementInstance scope, Turn turn) {
    if (scope.isEmpty()) turn.then(new CompleteElement(scope.key(), Turn.nothing()));
    else InclusiveJoin.lookAgain(scope.key(), turn);
  }

  /// The output collection of a scope as a variable, or nothing if it has none.
  public static JsonObject results(ElementInstance scope, Turn turn) {
    String name = scope.element().results();
    return name.isEmpty() ? Turn.nothing() : Variables.local(scope.key(), List.of(name), turn);
  }

  /// Enters an event in a scope, an event sub-process, or an activity of an ad-hoc sub-process.
  public static void occur(long scopeKey, int event, JsonObject variables, Turn turn) {
    turn.append(new TokenMade(scopeKey));
    turn.then(new EnterEvent(scopeKey, event, variables));
  }
}
