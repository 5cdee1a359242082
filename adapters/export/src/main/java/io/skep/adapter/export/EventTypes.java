package io.skep.adapter.export;

import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.task.JobTask;

/// Maps BPMN elements to the event type names of the record protocol.
final class EventTypes {
  private EventTypes() {}

  /// Returns the event type of an element, or `UNSPECIFIED` if the element is not an event.
  static String of(Element element) {
    return switch (element) {
      case AttachedEvent attached -> of(attached.event());
      case IntermediateCatchEvent caught -> of(caught.event());
      case TimerStartEvent _ -> "TIMER";
      case SubscribedStartEvent start ->
          switch (start.trigger()) {
            case MESSAGE -> "MESSAGE";
            case SIGNAL -> "SIGNAL";
            case CONDITION -> "CONDITIONAL";
          };
      case ErrorEndEvent _ -> "ERROR";
      case EscalationThrowEvent _ -> "ESCALATION";
      case SignalThrowEvent _ -> "SIGNAL";
      case LinkThrowEvent _ -> "LINK";
      case TerminateEndEvent _ -> "TERMINATE";
      case CompensationThrowEvent _ -> "COMPENSATION";
      default -> ofOther(element);
    };
  }

  private static String of(EventDefinition event) {
    return switch (event) {
      case TimerDefinition _ -> "TIMER";
      case MessageDefinition _ -> "MESSAGE";
      case SignalDefinition _ -> "SIGNAL";
      case ErrorDefinition _ -> "ERROR";
      case EscalationDefinition _ -> "ESCALATION";
      case CompensationDefinition _ -> "COMPENSATION";
      case ConditionDefinition _ -> "CONDITIONAL";
    };
  }

  private static String ofOther(Element element) {
    ElementType type = element.type();
    return switch (type) {
      case START_EVENT, INTERMEDIATE_CATCH_EVENT, BOUNDARY_EVENT -> "NONE";
      // A throw event that is implemented as a job sends a message.
      case INTERMEDIATE_THROW_EVENT, END_EVENT -> element instanceof JobTask ? "MESSAGE" : "NONE";
      default -> "UNSPECIFIED";
    };
  }
}
