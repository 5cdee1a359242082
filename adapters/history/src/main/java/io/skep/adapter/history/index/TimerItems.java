package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.value.TimerType;

/// Indexes timers until they fire or are cancelled.
record TimerItems(Batch batch, ElementDictionary places) {
  void apply(TimerEvent event) {
    switch (event) {
      case TimerEvent.TimerCreated(long key, long holderKey, Timer.Start start, var place) ->
          begin(key, place.definition(), start)
              .set(TimerFields.ELEMENT_INSTANCE_KEY, holderKey)
              .set(TimerFields.PROCESS_INSTANCE_KEY, place.processInstanceKey());
      case TimerEvent.TimerTriggered _, TimerEvent.TimerCanceled _ ->
          batch.remove(Entity.TIMER, event.key());
      // The instance's row already shows the suspension.
      case TimerEvent.TimerSuspended _, TimerEvent.TimerResumed _ -> {}
    }
  }

  void apply(StartTimerEvent event) {
    switch (event) {
      case StartTimerEvent.StartTimerCreated(StartTimer timer) ->
          begin(timer.key(), timer.definition(), timer.start())
              .set(TimerFields.IS_SUSPENDED, timer.isPaused());
      case StartTimerEvent.StartTimerPaused _, StartTimerEvent.StartTimerResumed _ ->
          batch
              .change(Entity.TIMER, event.key())
              .set(TimerFields.IS_SUSPENDED, event.timer().isPaused());
      case StartTimerEvent.StartTimerTriggered _, StartTimerEvent.StartTimerCanceled _ ->
          batch.remove(Entity.TIMER, event.key());
    }
  }

  private Row begin(long key, ProcessDefinition definition, Timer.Start start) {
    Element event = definition.model().element(start.element());
    // R0 fires once, as R1 does; so does any cycle whose event ends the waiting.
    boolean isOnce = start.interval().isEmpty() || start.repetitions() == 0 || !repeats(event);
    Row row =
        batch
            .begin(Entity.TIMER, key)
            .setPlace(places.of(definition, start.element()))
            .set(TimerFields.TYPE, typeOf(event))
            .set(TimerFields.DUE_DATE, start.dueAtMs())
            .set(TimerFields.REPETITIONS, isOnce ? 1 : start.repetitions());
    return start.interval().isEmpty() ? row : row.set(TimerFields.INTERVAL, start.interval());
  }

  private static boolean repeats(Element event) {
    return event instanceof TimerStartEvent
        || (event instanceof AttachedEvent attached && !attached.interrupting());
  }

  private static TimerType typeOf(Element event) {
    return switch (event) {
      case BoundaryEvent _ -> TimerType.BOUNDARY_EVENT;
      case HandlerStartEvent _ -> TimerType.EVENT_SUB_PROCESS;
      case TimerStartEvent _ -> TimerType.START_EVENT;
      default -> TimerType.CATCH_EVENT;
    };
  }
}
