package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.element.Place;
import io.skep.domain.engine.message.MessageEvent;
import io.skep.domain.engine.message.ProcessSubscription;
import io.skep.domain.engine.message.ProcessSubscriptionEvent;
import io.skep.domain.search.Entity;

/// Who waits for messages, and who has got which.
final class SubscriptionItems {
  private static final int CREATED = state("CREATED");
  private static final int CORRELATED = state("CORRELATED");
  private static final int DELETED = state("DELETED");
  private static final Columns WAITING = new Columns(Entity.MESSAGE_SUBSCRIPTION);
  private static final Columns TAKEN = new Columns(Entity.CORRELATED_MESSAGE_SUBSCRIPTION);
  private static final int STATE = waiting("messageSubscriptionState");
  private static final int UPDATED = waiting("lastUpdatedDate");
  private static final int SUBSCRIPTION = taken("subscriptionKey");
  private static final int MESSAGE = taken("messageKey");
  private static final int TIME = taken("correlationTime");
  private static final int PARTITION = taken("partitionId");

  private final Batch batch;
  private final Places places;

  /// Columns that both have, in different places.
  private record Columns(int place, int name, int correlationKey, int element, int instance) {
    Columns(Entity entity) {
      this(
          Table.of(entity).column(Table.PLACE),
          Table.of(entity).column("messageName"),
          Table.of(entity).column("correlationKey"),
          Table.of(entity).column("elementInstanceKey"),
          Table.of(entity).column("processInstanceKey"));
    }
  }

  SubscriptionItems(Batch batch, Places places) {
    this.batch = batch;
    this.places = places;
  }

  private static int state(String name) {
    return Choice.of(Entity.MESSAGE_SUBSCRIPTION, "messageSubscriptionState", name);
  }

  private static int waiting(String column) {
    return Table.of(Entity.MESSAGE_SUBSCRIPTION).column(column);
  }

  private static int taken(String column) {
    return Table.of(Entity.CORRELATED_MESSAGE_SUBSCRIPTION).column(column);
  }

  /// @param number of the event, by which what has no key is told
  void apply(ProcessSubscriptionEvent event, long timeMs, long number) {
    switch (event) {
      case ProcessSubscriptionEvent.SubscriptionOpening _ -> {
        Row row = batch.begin(Entity.MESSAGE_SUBSCRIPTION, event.key());
        set(row, WAITING, event).set(STATE, CREATED).set(UPDATED, timeMs);
      }
      case ProcessSubscriptionEvent.SubscriptionOpened _ -> {}
      case ProcessSubscriptionEvent.MessageCorrelated correlated -> {
        become(event, CORRELATED, timeMs);
        Row row = batch.begin(Entity.CORRELATED_MESSAGE_SUBSCRIPTION, number);
        set(row, TAKEN, event);
        setMessage(row, correlated.messageKey(), event.key(), timeMs);
      }
      case ProcessSubscriptionEvent.SubscriptionClosed _ -> become(event, DELETED, timeMs);
    }
  }

  private void become(ProcessSubscriptionEvent event, int state, long timeMs) {
    batch.change(Entity.MESSAGE_SUBSCRIPTION, event.key()).set(STATE, state).set(UPDATED, timeMs);
  }

  private Row set(Row row, Columns columns, ProcessSubscriptionEvent event) {
    ProcessSubscription.Start start = event.start();
    Place place = event.place();
    return row.set(columns.place, places.of(place.definition(), start.event()))
        .set(columns.name, start.messageName())
        .set(columns.correlationKey, start.correlationKey())
        .set(columns.element, event.elementInstanceKey())
        .set(columns.instance, place.processInstanceKey());
  }

  private static void setMessage(Row row, long messageKey, long subscriptionKey, long timeMs) {
    row.set(MESSAGE, messageKey)
        .set(SUBSCRIPTION, subscriptionKey)
        .set(TIME, timeMs)
        .set(PARTITION, Routing.ofKey(messageKey));
  }

  /// Of those who wait at a start event only what they have got is kept.
  void apply(MessageEvent event, long timeMs, long number) {
    if (!(event instanceof MessageEvent.InstanceStarted started)) return;
    var subscription = started.subscription();
    Row row =
        batch
            .begin(Entity.CORRELATED_MESSAGE_SUBSCRIPTION, number)
            .set(TAKEN.place, places.of(subscription.definition(), subscription.startEvent()))
            .set(TAKEN.name, started.content().name())
            .set(TAKEN.instance, started.processInstanceKey());
    if (!started.content().correlationKey().isEmpty())
      row.set(TAKEN.correlationKey, started.content().correlationKey());
    setMessage(row, started.messageKey(), event.key(), timeMs);
  }
}
