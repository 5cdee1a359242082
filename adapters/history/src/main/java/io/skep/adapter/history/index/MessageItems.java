package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.message.MessageContent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.Waiting;
import io.skep.domain.json.JsonArray;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.field.TypedField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Indexes published messages, without their variables, and message start events.
final class MessageItems {
  private static final Entity ENTITY = Entity.MESSAGE;
  private static final TypedField<List<String>> TAKERS = MessageFields.PROCESS_DEFINITION_IDS;
  private static final int TAKERS_COLUMN = Table.of(ENTITY).column(TAKERS);

  private final Batch batch;
  private final ElementDictionary places;
  private final StoredItems stored;

  /// The last assigned [MessageFields#END_NUMBER].
  private long endNumber;

  MessageItems(Batch batch, ElementDictionary places, StoredItems stored, long endNumber) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
    this.endNumber = endNumber;
  }

  void apply(MessageEvent event, long timeMs) {
    switch (event) {
      case MessageEvent.MessagePublished(long key, MessageContent content) ->
          begin(key, content, timeMs);
      case MessageEvent.MessageExpired(long key, _) ->
          batch
              .change(ENTITY, key)
              .set(MessageFields.END_DATE, timeMs)
              .set(MessageFields.END_NUMBER, ++endNumber);
      // As in the engine, a message that is being correlated counts as consumed by the process.
      case MessageEvent.MessageCorrelating(_, Waiting to, long key, _, _) ->
          setGiven(key, to.bpmnProcessId(), true);
      case MessageEvent.MessageRejected(_, Waiting by, long key) ->
          setGiven(key, by.bpmnProcessId(), false);
      case MessageEvent.MessageQueued(_, Waiting to, var queued) ->
          setGiven(queued.messageKey(), to.bpmnProcessId(), true);
      case MessageEvent.MessageDequeued(_, Waiting from, long key) ->
          setGiven(key, from.bpmnProcessId(), false);
      case MessageEvent.InstanceStarted started ->
          setGiven(started.messageKey(), started.subscription().bpmnProcessId(), true);
      case MessageEvent.MessageMigrated(long key, String processId) ->
          setGiven(key, processId, true);
      // The row moves with the message, so that searches find it once.
      case MessageEvent.MessageLeft(long key) -> batch.remove(ENTITY, key);
      case MessageEvent.MessageArrived(_, long key, MessageContent content, var takers) -> {
        begin(key, content, Row.UNKNOWN_TIME);
        if (!takers.isEmpty())
          batch.change(ENTITY, key).set(TAKERS, takers.stream().distinct().sorted().toList());
      }
      case MessageEvent.Moved _,
          MessageEvent.SubscriptionCreated _,
          MessageEvent.MessageCorrelated _,
          MessageEvent.SubscriptionDeleted _,
          MessageEvent.SubscriptionMigrated _,
          MessageEvent.SubscriptionPaused _,
          MessageEvent.MessageRetained _,
          MessageEvent.StartMigrated _,
          MessageEvent.StartReleased _ -> {}
    }
  }

  void apply(DeploymentEvent event) {
    if (event instanceof DeploymentEvent.StartSubscriptionOpened(var start)
        && isForMessage(start)) {
      batch
          .begin(Entity.MESSAGE_START, start.key())
          .setPlace(places.of(start.definition(), start.startEvent()))
          .set(MessageStartFields.MESSAGE_NAME, start.name());
    }
    if (event instanceof DeploymentEvent.StartSubscriptionClosed(var start) && isForMessage(start))
      batch.remove(Entity.MESSAGE_START, start.key());
  }

  private static boolean isForMessage(StartSubscription start) {
    return start.trigger() == SubscribedStartEvent.Trigger.MESSAGE;
  }

  private void begin(long key, MessageContent content, long timeMs) {
    long timeToLiveMs = Math.max(0, content.timeToLiveMs());
    // A deadline that is capped at `Long.MAX_VALUE` does not reveal the publication time.
    boolean isTold = timeMs == Row.UNKNOWN_TIME && content.deadlineMs() < Long.MAX_VALUE;
    batch
        .begin(ENTITY, key)
        .set(MessageFields.NAME, content.name())
        .set(MessageFields.CORRELATION_KEY, content.correlationKey())
        .set(MessageFields.MESSAGE_ID, content.messageId().isEmpty() ? null : content.messageId())
        .set(
            MessageFields.BUSINESS_ID, content.businessId().isEmpty() ? null : content.businessId())
        .set(MessageFields.TIME_TO_LIVE, timeToLiveMs)
        .setTime(MessageFields.PUBLISH_DATE, isTold ? content.deadlineMs() - timeToLiveMs : timeMs)
        .set(MessageFields.DEADLINE, content.deadlineMs())
        .clear(TAKERS)
        .set(MessageFields.TENANT_ID, content.tenantId());
  }

  /// Idempotent, because a survey may report a correlation before its turn arrives.
  private void setGiven(long key, String processId, boolean isGiven) {
    String before = stored.text(ENTITY, key, TAKERS_COLUMN);
    var takers =
        new ArrayList<String>(
            before == null ? List.of() : JsonArray.texts(before.getBytes(StandardCharsets.UTF_8)));
    takers.remove(processId);
    if (isGiven) takers.add(processId);
    takers.sort(null);
    batch.change(ENTITY, key).set(TAKERS, takers);
  }
}
