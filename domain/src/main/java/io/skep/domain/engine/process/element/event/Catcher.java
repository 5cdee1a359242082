package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Errors;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// The catch event that a thrown error or escalation reaches.
///
/// The search goes outward from the throwing element, scope by scope. The nearest scope with a
/// matching event wins. Within a scope, an event for the exact code comes before a catch-all event.
///
/// @param thrower the throwing element instance
/// @param holder the element instance that has the catch event
/// @param event the index of the catch event
public record Catcher(ElementInstance thrower, ElementInstance holder, int event) {

  /// Finds the catch event for a code.
  ///
  /// @param kind [ErrorDefinition] or [EscalationDefinition]
  /// @return `null` if no event catches the code
  public static Catcher of(
      ElementInstance from, Class<? extends ThrownDefinition> kind, String code, Turn turn) {
    ElementInstance below = null;
    for (ElementInstance at = from; at != null; below = at, at = around(at, turn)) {
      Catcher ofAnyCode = null;
      for (int event : eventsOf(at, below)) {
        ThrownDefinition caught = caughtBy(event, at, kind);
        if (caught == null) continue;
        // In Camunda 7, a catch-all event sub-process comes before all boundary events.
        if (ofAnyCode != null
            && Camunda7Rules.applyTo(at, turn)
            && ofAnyCode.element() instanceof HandlerStartEvent
            && at.definition().model().element(event) instanceof BoundaryEvent) break;
        if (caught.code().equals(code)) return new Catcher(from, at, event);
        if (caught.code().isEmpty() && ofAnyCode == null) ofAnyCode = new Catcher(from, at, event);
      }
      if (ofAnyCode != null) return ofAnyCode;
    }
    return null;
  }

  /// Triggers the catch event, unless the thrower is about to be terminated anyway.
  ///
  /// @param message empty for none
  /// @param variables the payload of the error or escalation
  /// @return whether the thrower continues
  public boolean take(String code, String message, JsonObject variables, Turn turn) {
    if (!Subscriptions.goesOn(thrower, turn)) return false;
    JsonObject payload = Camunda7Errors.deliver(this, code, message, variables, turn);
    Subscriptions.occur(holder, event, payload, turn);
    return !((AttachedEvent) element()).interrupting();
  }

  /// The catch event.
  public Element element() {
    return holder.definition().model().element(event);
  }

  /// The incident message for an uncaught error, which lists the codes that would be caught.
  public static String describeUncaught(
      ElementInstance from, String code, String message, Turn turn) {
    List<String> codes = errorCodes(from, turn);
    return "Expected to throw an error event with the code '%s'%s, but it was not caught. %s"
        .formatted(
            code,
            message.isEmpty() ? "" : " with message '" + message + "'",
            codes.isEmpty()
                ? "No error events are available in the scope."
                : "Available error events are [" + String.join(", ", codes) + "]");
  }

  private static List<String> errorCodes(ElementInstance from, Turn turn) {
    var codes = new ArrayList<String>();
    ElementInstance below = null;
    for (ElementInstance at = from; at != null; below = at, at = around(at, turn)) {
      for (int event : eventsOf(at, below)) {
        ThrownDefinition caught = caughtBy(event, at, ErrorDefinition.class);
        if (caught != null && !codes.contains(caught.code())) codes.add(caught.code());
      }
    }
    return codes;
  }

  /// The candidate catch events of an element instance. What an event sub-process throws can reach
  /// its siblings but not itself, so it can rethrow what it has caught.
  ///
  /// @param below the child from which the search came, `null` if the search starts here
  private static List<Integer> eventsOf(ElementInstance at, ElementInstance below) {
    List<Integer> onItsEdge = at.element().node().boundaryEvents();
    Element from = below == null ? null : below.element();
    if (!(at.element() instanceof Container scope) || scope.handlers().isEmpty()) return onItsEdge;
    var events = new ArrayList<Integer>(scope.handlers());
    if (from instanceof EventSubProcess own) events.removeIf(start -> start == own.startEvent());
    events.addAll(onItsEdge);
    return events;
  }

  private static ThrownDefinition caughtBy(
      int event, ElementInstance at, Class<? extends ThrownDefinition> kind) {
    ProcessModel model = at.definition().model();
    EventDefinition definition = ((AttachedEvent) model.element(event)).event();
    return kind.isInstance(definition) ? (ThrownDefinition) definition : null;
  }

  /// The next instance outward, or `null` after the outermost. A called process instance leads to
  /// its call activity.
  private static ElementInstance around(ElementInstance at, Turn turn) {
    ElementInstance last = at;
    // Zeebe's rule, which clients can observe: nothing else in this process instance catches what
    // an interrupting event sub-process throws.
    if (at.element() instanceof EventSubProcess handler
        && at.definition().model().element(handler.startEvent()) instanceof HandlerStartEvent start
        && start.interrupting()
        && !Camunda7Rules.applyTo(at, turn)) {
      last = turn.state().elements().get(at.processInstanceKey());
    }
    return last.aroundKey() == 0 ? null : turn.state().elements().get(last.aroundKey());
  }
}
