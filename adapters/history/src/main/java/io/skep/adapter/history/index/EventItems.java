package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.EventSubscriptionFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.value.WaitStateType;
import java.util.ArrayList;

/// Indexes the timers, signals and conditions that elements currently wait for. Boundary events and
/// event sub-processes are omitted, because their elements wait for something else.
record EventItems(Batch batch, ElementDictionary places) {
  private static final Entity ENTITY = Entity.EVENT_SUBSCRIPTION;

  void apply(TimerEvent event) {
    Place place = event.place();
    Timer.Start start = event.start();
    if (place == null || !isWaitedFor(place, start.element())) return;
    switch (event) {
      case TimerEvent.TimerCreated _ ->
          begin(
              event.key(),
              place,
              start.element(),
              WaitStateType.TIMER,
              details(WaitStateType.TIMER)
                  .append("dueDate", number(start.dueAtMs()))
                  .append(
                      "repetitions", number(start.interval().isEmpty() ? 0 : start.repetitions())));
      case TimerEvent.TimerTriggered _, TimerEvent.TimerCanceled _ -> end(event.key());
      case TimerEvent.TimerSuspended _, TimerEvent.TimerResumed _ -> {}
    }
  }

  void apply(SignalEvent event) {
    switch (event) {
      case SignalEvent.SubscriptionCreated(long key, _, var start, Place place)
          when isWaitedFor(place, start.event()) ->
          begin(
              key,
              place,
              start.event(),
              WaitStateType.SIGNAL,
              details(WaitStateType.SIGNAL).append("signalName", Json.quote(start.signalName())));
      case SignalEvent.SubscriptionDeleted(long key, _, var start, Place place)
          when isWaitedFor(place, start.event()) ->
          end(key);
      case SignalEvent.SubscriptionCreated _,
          SignalEvent.SubscriptionDeleted _,
          SignalEvent.SignalBroadcast _ -> {}
    }
  }

  void apply(ConditionEvent event) {
    switch (event) {
      case ConditionEvent.OfSubscription subscription -> follow(subscription);
      case ConditionEvent.ConditionsEvaluated _ -> {}
    }
  }

  private void follow(ConditionEvent.OfSubscription subscription) {
    Place place = subscription.place();
    int at = subscription.start().event();
    if (!isWaitedFor(place, at)) return;
    switch (subscription) {
      case ConditionEvent.ConditionCreated _ ->
          begin(subscription.key(), place, at, WaitStateType.CONDITION, condition(place, at));
      case ConditionEvent.ConditionTriggered _, ConditionEvent.ConditionDeleted _ ->
          end(subscription.key());
    }
  }

  /// An ad-hoc sub-process has a row while it is active. The view of wait states shows that row
  /// while nothing inside the sub-process is waiting.
  void apply(ElementEvent.LifeEvent event) {
    Place place = event.place();
    if (place.element().type() != ElementType.AD_HOC_SUB_PROCESS) return;
    WaitStateType type = WaitStateType.AD_HOC_ACTIVATION;
    if (event instanceof ElementEvent.ElementActivated)
      begin(place.key(), place, place.element().index(), type, details(type));
    else if (event instanceof ElementEvent.ElementMigrated)
      batch.change(ENTITY, place.key()).setPlace(places.of(place));
    else if (event instanceof ElementEvent.ElementCompleting
        || event instanceof ElementEvent.ElementTerminating) end(place.key());
  }

  /// A process instance has a row while it catches up on buffered messages.
  void followCatchUp(ElementEvent event) {
    WaitStateType type = WaitStateType.BUFFERED_MESSAGES;
    if (event instanceof ElementEvent.CatchUpStarted(Place place, _))
      begin(place.key(), place, place.element().index(), type, details(type));
    else if (event instanceof ElementEvent.CatchUpEnded) end(event.key());
    else if (event instanceof ElementEvent.ElementMigrated moved && moved.place().scopeKey() == 0)
      batch.change(ENTITY, moved.key()).setPlace(places.of(moved.place()));
  }

  /// Updates a subscription that was migrated with the element instance at `place`.
  void move(long key, Place place, int event) {
    Row row = batch.change(ENTITY, key).setPlace(places.of(place.definition(), event));
    if (place.definition().model().element(event)
        instanceof IntermediateCatchEvent(_, ConditionDefinition _))
      row.set(EventSubscriptionFields.DETAILS, condition(place, event).build().toString());
  }

  private static JsonObject.Builder details(WaitStateType type) {
    return new JsonObject.Builder()
        .append(WaitStateFields.WAIT_STATE_TYPE.name(), Json.quote(type.name()));
  }

  private static JsonObject.Builder condition(Place place, int at) {
    var details = details(WaitStateType.CONDITION);
    Element element = place.definition().model().element(at);
    if (!(element instanceof IntermediateCatchEvent(_, ConditionDefinition condition)))
      return details;
    var changes = new ArrayList<String>();
    if (condition.onCreate()) changes.add("create");
    if (condition.onUpdate()) changes.add("update");
    return details
        .append("expression", Json.quote("=" + condition.condition().text()))
        .append("events", JsonArray.ofTexts(changes));
  }

  /// Whether the element is the event itself, or an event-based gateway that waits for it.
  private static boolean isWaitedFor(Place place, int event) {
    Element element = place.element();
    return element.index() == event || element.type() == ElementType.EVENT_BASED_GATEWAY;
  }

  private static byte[] number(long number) {
    return Long.toString(number).getBytes(UTF_8);
  }

  private void begin(
      long key, Place place, int event, WaitStateType type, JsonObject.Builder details) {
    batch
        .begin(ENTITY, key)
        .setPlace(places.of(place.definition(), event))
        .set(EventSubscriptionFields.WAIT_STATE_TYPE, type)
        .set(EventSubscriptionFields.DETAILS, details.build().toString())
        .set(EventSubscriptionFields.ELEMENT_INSTANCE_KEY, place.key())
        .set(EventSubscriptionFields.PROCESS_INSTANCE_KEY, place.processInstanceKey());
  }

  private void end(long key) {
    batch.remove(ENTITY, key);
  }
}
