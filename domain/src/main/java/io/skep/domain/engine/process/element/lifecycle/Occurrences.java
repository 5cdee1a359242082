package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementEvent.*;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;

/// Enters an event that has occurred while another element held its subscription. Also enters what
/// such an event starts: an event sub-process, or a compensation handler.
final class Occurrences {
  private Occurrences() {}

  /// The payload becomes local variables of the event, and is propagated when the event completes.
  static void enter(long scopeKey, int index, JsonObject variables, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    if (scope == null || !scope.isActive()) return;
    if (scope.isInterrupted()) {
      Scopes.dropToken(scopeKey, turn);
      return;
    }
    Element event = scope.definition().model().element(index);
    if (scope.element().wrapsActivity(event)) {
      AdHocSubProcesses.start(scope, event, variables, turn);
      return;
    }
    if (event instanceof EventSubProcess handler) {
      Place place = Elements.placeIn(scope, handler, turn);
      Scopes.enter(place, Cause.TOKEN, handler.startEvent(), variables, turn);
      return;
    }
    if (!event.type().isEvent()) {
      Elements.enter(Elements.placeIn(scope, event, turn), Cause.TOKEN, turn);
      return;
    }
    Cause cause =
        event.type() == ElementType.START_EVENT ? Scopes.causeOfFirst(scope) : Cause.TOKEN;
    Place place = Elements.placeIn(scope, event, turn);
    turn.append(new ElementActivating(place, cause, turn.startTimeMs()));
    if (ExecutionListeners.hearStart(event)) {
      turn.append(new OccurrenceKept(place.key(), variables));
      Variables.setLocal(place.key(), place.processInstanceKey(), variables, turn);
      Elements.begin(turn.state().elements().get(place.key()), turn);
      return;
    }
    turn.append(new ElementActivated(place));
    // The payload of an event sub-process's start event goes directly to the enclosing scope.
    if (!(event instanceof HandlerStartEvent))
      Variables.setLocal(place.key(), place.processInstanceKey(), variables, turn);
    // The process has had the payload since before its listeners, which may have changed it.
    boolean isSet =
        event.type() == ElementType.START_EVENT
            && Camunda7Rules.applyTo(scope, turn)
            && ExecutionListeners.hearStart(scope.element());
    turn.then(
        new CompleteElement(place.key(), isSet ? Turn.nothing() : handedOn(event, variables)));
  }

  /// Continues an event that has occurred, after its start listeners have run.
  static void goOn(ElementInstance self, JsonObject variables, Turn turn) {
    turn.append(new ElementActivated(self.place()));
    turn.then(new CompleteElement(self.key(), handedOn(self.element(), variables)));
  }

  /// Zeebe's rule, which clients can observe: an error's variables stay local to its boundary
  /// event, and only output mappings propagate them.
  private static JsonObject handedOn(Element event, JsonObject variables) {
    boolean ofError =
        event instanceof BoundaryEvent boundary && boundary.event() instanceof ErrorDefinition;
    return ofError ? Turn.nothing() : variables;
  }
}
