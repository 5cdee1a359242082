package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;

/// Events of subscriptions to conditions.
public sealed interface ConditionEvent extends Event {

  /// A change of a [ConditionSubscription].
  sealed interface OfSubscription extends ConditionEvent {
    /// The place of the element instance that waits, or that has the boundary event.
    Place place();

    ConditionSubscription.Start start();
  }

  record ConditionCreated(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  /// The condition is true. This ends the subscription if the event is interrupting.
  record ConditionTriggered(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  record ConditionDeleted(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  /// The conditional start events were evaluated at a client's request.
  record ConditionsEvaluated(
      long key, long processDefinitionKey, JsonObject variables, String tenantId)
      implements ConditionEvent {}
}
