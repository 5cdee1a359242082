package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.CompensateEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ErrorEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EscalationEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EventDefinition;
import io.camunda.zeebe.model.bpmn.instance.LinkEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.SignalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.TerminateEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ThrowEvent;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;

/// Reads what intermediate and end events throw.
record ThrowEventReader(Expressions expressions, EventReader events, Problems problems) {

  /// Reads a throw event.
  ///
  /// @return `null` if it throws nothing, or a message, which is a worker's work
  Element read(Node node, Placed placed, ProcessOutline outline) {
    for (EventDefinition definition : ((ThrowEvent) placed.node()).getEventDefinitions()) {
      var thrown =
          switch (definition) {
            case SignalEventDefinition _ ->
                new SignalThrowEvent(node, events.signal(placed.node()));
            case ErrorEventDefinition error -> {
              var thrownError = error.getError();
              var code = thrownError == null ? null : thrownError.getErrorCode();
              yield new ErrorEndEvent(node, expressions.textIfAny(code, error));
            }
            case EscalationEventDefinition escalation -> {
              var thrownEscalation = escalation.getEscalation();
              var code = thrownEscalation == null ? null : thrownEscalation.getEscalationCode();
              yield new EscalationThrowEvent(node, expressions.textIfAny(code, escalation));
            }
            case CompensateEventDefinition compensation -> {
              var activity = outline.find(compensation.getAttributeValue("activityRef"));
              yield new CompensationThrowEvent(
                  node, activity == null ? CompensationThrowEvent.ALL : activity.index());
            }
            case TerminateEventDefinition _ -> new TerminateEndEvent(node);
            case LinkEventDefinition link ->
                new LinkThrowEvent(node, target(link, placed, outline));
            default -> null;
          };
      if (thrown != null) return thrown;
    }
    return null;
  }

  private int target(LinkEventDefinition link, Placed from, ProcessOutline outline) {
    var target = outline.linkTarget(link.getName(), from.scope());
    if (target != null) return target.index();
    problems.add(
        from.node(),
        "Expected a link catch event with the name '%s' in the same process or sub-process, but there is none"
            .formatted(link.getName() == null ? "" : link.getName()));
    return from.index();
  }
}
