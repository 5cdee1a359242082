package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;

/// Events of subscriptions to conditions.
public sealed interface ConditionEvent extends Event {

  /// What has become of those who wait for conditions.
  sealed interface OfSubscription extends ConditionEvent {
    /// Of the instance that waits, or that has the boundary event.
    Place place();

    ConditionSubscription.Start start();
  }

  record ConditionCreated(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  /// The condition is true. That ends the waiting if the event interrupts.
  record ConditionTriggered(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  record ConditionDeleted(long key, Place place, ConditionSubscription.Start start)
      implements OfSubscription {}

  /// A client has had the conditions of start events evaluated.
  record ConditionsEvaluated(
      long key, long processDefinitionKey, JsonObject variables, String tenantId)
      implements ConditionEvent {}
}
