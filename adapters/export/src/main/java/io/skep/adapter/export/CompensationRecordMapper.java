package io.skep.adapter.export;

import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;

/// Maps compensation events to records.
final class CompensationRecordMapper {
  private CompensationRecordMapper() {}

  static Vocabulary of(CompensationEvent event) {
    String intent =
        switch (event) {
          case CompensationEvent.CompensationCreated _ -> "CREATED";
          case CompensationEvent.CompensationTriggered _ -> "TRIGGERED";
          case CompensationEvent.CompensationCompleted _ -> "COMPLETED";
          case CompensationEvent.CompensationDeleted _ -> "DELETED";
        };
    Place place = event.place();
    var model = place.definition().model();
    var boundary = (BoundaryEvent) model.element(event.event());
    var definition = (CompensationDefinition) boundary.event();
    boolean isThrown = place.element() instanceof CompensationThrowEvent;
    return new Vocabulary(
        "COMPENSATION_SUBSCRIPTION",
        intent,
        to -> {
          to.number("processInstanceKey", place.processInstanceKey())
              .text("compensableActivityId", model.element(boundary.attachedTo()).id())
              .text("compensationHandlerId", model.element(definition.handler()).id())
              .text("throwEventId", isThrown ? place.element().id() : "")
              .number("throwEventInstanceKey", isThrown ? place.key() : -1);
          EventVocabulary.definition(place.definition(), to);
        });
  }
}
