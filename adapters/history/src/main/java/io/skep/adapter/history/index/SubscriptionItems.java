package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.MessageSubscriptionState;

/// Indexes message subscriptions and correlated messages.
record SubscriptionItems(Batch batch, ElementDictionary places, StoredItems stored) {

  /// @param number the event's number, which identifies a correlation because it has no key
  void apply(ProcessSubscriptionEvent event, long timeMs, long number) {
    switch (event) {
      case ProcessSubscriptionEvent.SubscriptionOpening _ -> {
        begin(event);
        become(event, MessageSubscriptionState.CREATED, timeMs);
      }
      case ProcessSubscriptionEvent.SubscriptionOpened _ -> {}
      case ProcessSubscriptionEvent.MessageCorrelated correlated -> {
        become(event, MessageSubscriptionState.CORRELATED, timeMs);
        correlate(number, correlated.messageKey(), event.key(), timeMs)
            .setPlace(placeOf(event))
            .set(CorrelatedMessageSubscriptionFields.MESSAGE_NAME, event.start().messageName())
            .set(
                CorrelatedMessageSubscriptionFields.CORRELATION_KEY, event.start().correlationKey())
            .set(
                CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY,
                event.elementInstanceKey())
            .set(
                CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY,
                event.place().processInstanceKey());
      }
      case ProcessSubscriptionEvent.SubscriptionClosed _ ->
          become(event, MessageSubscriptionState.DELETED, timeMs);
    }
  }

  private void begin(ProcessSubscriptionEvent event) {
    batch
        .begin(Entity.MESSAGE_SUBSCRIPTION, event.key())
        .setPlace(placeOf(event))
        .set(MessageSubscriptionFields.MESSAGE_NAME, event.start().messageName())
        .set(MessageSubscriptionFields.CORRELATION_KEY, event.start().correlationKey())
        .set(MessageSubscriptionFields.ELEMENT_INSTANCE_KEY, event.elementInstanceKey())
        .set(MessageSubscriptionFields.PROCESS_INSTANCE_KEY, event.place().processInstanceKey());
  }

  private void become(ProcessSubscriptionEvent event, MessageSubscriptionState state, long timeMs) {
    if (stored.isUnsurveyed(Entity.MESSAGE_SUBSCRIPTION, event.key())) begin(event);
    Row row =
        batch
            .change(Entity.MESSAGE_SUBSCRIPTION, event.key())
            .set(MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE, state)
            .setTime(MessageSubscriptionFields.LAST_UPDATED_DATE, timeMs);
    // For an interrupting subscription, the state implies whether it is open.
    if (!event.start().interrupting())
      row.set(MessageSubscriptionFields.IS_OPEN, state != MessageSubscriptionState.DELETED);
  }

  private long placeOf(ProcessSubscriptionEvent event) {
    return places.of(event.place().definition(), event.start().event());
  }

  private Row correlate(long number, long messageKey, long subscriptionKey, long timeMs) {
    return batch
        .begin(Entity.CORRELATED_MESSAGE_SUBSCRIPTION, number)
        .set(CorrelatedMessageSubscriptionFields.MESSAGE_KEY, messageKey)
        .set(CorrelatedMessageSubscriptionFields.SUBSCRIPTION_KEY, subscriptionKey)
        .set(CorrelatedMessageSubscriptionFields.CORRELATION_TIME, timeMs)
        .set(CorrelatedMessageSubscriptionFields.PARTITION_ID, Routing.ofKey(messageKey));
  }

  /// For message start events, this class indexes only the correlated messages.
  void apply(MessageEvent event, long timeMs, long number) {
    switch (event) {
      case MessageEvent.InstanceStarted started -> start(started, timeMs, number);
      case MessageEvent.StartMigrated(long instanceKey, var subject) ->
          batch
              .change(Entity.PROCESS_INSTANCE, instanceKey)
              .set(ProcessInstanceFields.START_CORRELATION_KEY, subject.correlationKey());
      // These belong to the correlation key's partition; searches show the instance's side.
      case MessageEvent.MessagePublished _,
          MessageEvent.MessageExpired _,
          MessageEvent.SubscriptionCreated _,
          MessageEvent.MessageCorrelating _,
          MessageEvent.MessageCorrelated _,
          MessageEvent.MessageRejected _,
          MessageEvent.MessageQueued _,
          MessageEvent.MessageDequeued _,
          MessageEvent.SubscriptionDeleted _,
          MessageEvent.SubscriptionMigrated _,
          MessageEvent.SubscriptionPaused _,
          MessageEvent.MessageRetained _,
          MessageEvent.MessageMigrated _,
          MessageEvent.Moved _,
          MessageEvent.StartReleased _ -> {}
    }
  }

  private void start(MessageEvent.InstanceStarted started, long timeMs, long number) {
    var subscription = started.subscription();
    Row row =
        correlate(number, started.messageKey(), started.key(), timeMs)
            .setPlace(places.of(subscription.definition(), subscription.startEvent()))
            .set(CorrelatedMessageSubscriptionFields.MESSAGE_NAME, started.content().name())
            .set(
                CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY,
                started.processInstanceKey());
    if (!started.content().correlationKey().isEmpty())
      row.set(
          CorrelatedMessageSubscriptionFields.CORRELATION_KEY, started.content().correlationKey());
  }
}
