package io.skep.adapter.export;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.view.value.BpmnElementType;

/// Maps events of process instances and their elements to records.
final class ElementRecordMapper {
  private ElementRecordMapper() {}

  /// Maps an event to its value type, intent and value.
  ///
  /// @param context `null` if only the event is known
  /// @return `null` for internal events, which are not exported
  static Vocabulary of(ElementEvent event, RecordContext context) {
    return switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) ->
          element("ELEMENT_ACTIVATING", place, context);
      case ElementEvent.ElementActivated(Place place) ->
          element("ELEMENT_ACTIVATED", place, context);
      case ElementEvent.ElementCompleting(Place place) ->
          element("ELEMENT_COMPLETING", place, context);
      case ElementEvent.ElementCompleted(Place place) ->
          element("ELEMENT_COMPLETED", place, context);
      case ElementEvent.ElementTerminating(Place place) ->
          element("ELEMENT_TERMINATING", place, context);
      case ElementEvent.ElementTerminated(Place place) ->
          element("ELEMENT_TERMINATED", place, context);
      case ElementEvent.ElementMigrated migrated ->
          element("ELEMENT_MIGRATED", migrated.place(), context);
      case ElementEvent.InstanceSuspended(Place place) -> element("SUSPENDED", place, context);
      case ElementEvent.InstanceResumed(Place place) -> element("RESUMED", place, context);
      case ElementEvent.FlowTaken(_, Place place, var flow, _) ->
          new Vocabulary(
              "PROCESS_INSTANCE",
              "SEQUENCE_FLOW_TAKEN",
              to ->
                  place(
                      place,
                      BpmnElementType.SEQUENCE_FLOW.name(),
                      "UNSPECIFIED",
                      flow.id(),
                      context,
                      to));
      case ElementEvent.EventTriggered triggered -> triggered(triggered, context);
      case ElementEvent.Escalated escalated -> escalation(escalated);
      // Only the engine needs these events.
      case ElementEvent.Internal _,
          ElementEvent.DetailsGiven _,
          ElementEvent.TraceGiven _,
          ElementEvent.SourceNamed _,
          ElementEvent.TaskSummarized _,
          ElementEvent.TaskPostponed _,
          ElementEvent.ProcessCalled _ ->
          null;
    };
  }

  private static Vocabulary triggered(ElementEvent.EventTriggered event, RecordContext context) {
    return new Vocabulary(
        "PROCESS_EVENT",
        "TRIGGERING",
        to -> {
          to.number("scopeKey", event.key())
              .number("targetElementIndex", event.event())
              .json("variables", event.variables());
          if (context == null) return;
          Place place = context.place();
          to.text("targetElementId", place.definition().model().element(event.event()).id())
              .number("processInstanceKey", place.processInstanceKey())
              .number("processDefinitionKey", place.definition().key())
              .text("tenantId", place.definition().tenantId());
        });
  }

  private static Vocabulary escalation(ElementEvent.Escalated event) {
    Place place = event.place();
    return new Vocabulary(
        "ESCALATION",
        event.caughtBy().isEmpty() ? "NOT_ESCALATED" : "ESCALATED",
        to -> {
          to.number("processInstanceKey", place.processInstanceKey())
              .text("escalationCode", event.code())
              .text("throwElementId", place.element().id())
              .text("catchElementId", event.caughtBy());
          EventVocabulary.definition(place.definition(), to);
        });
  }

  private static Vocabulary element(String intent, Place place, RecordContext context) {
    return new Vocabulary(
        "PROCESS_INSTANCE",
        intent,
        to -> {
          Element element = place.element();
          place(
              place,
              BpmnElementType.of(element.type()).name(),
              EventTypes.of(element),
              element.id(),
              context,
              to);
        });
  }

  private static void place(
      Place place,
      String type,
      String eventType,
      String elementId,
      RecordContext context,
      JsonLine to) {
    to.text("bpmnElementType", type).text("bpmnEventType", eventType).text("elementId", elementId);
    EventVocabulary.definition(place.definition(), to);
    to.number("processInstanceKey", place.processInstanceKey())
        .number("flowScopeKey", place.scopeKey() == 0 ? -1 : place.scopeKey());
    InstanceRecordMapper.parent(context, to);
    InstanceRecordMapper.root(context, to);
    InstanceRecordMapper.path(context, to);
    InstanceRecordMapper.details(context, to);
  }
}
