package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.EventsDeferred;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.Arrays;
import java.util.List;

/// Tracks the events of an active element whose subscriptions could not be opened after a migration
/// or modification, because an expression failed. The element instance stores these events with the
/// incident. Resolving it opens only these, and not, for example, a timer that has already fired.
public final class DeferredEvents {
  private DeferredEvents() {}

  /// The indexes in the process model of an instance's deferred events; empty if there are none.
  public static List<Integer> of(ElementInstance self) {
    return Arrays.stream(self.deferredEvents()).skip(1).mapToObj(Math::toIntExact).toList();
  }

  /// Subscribes to events, or defers them if that raises an incident. If events are already
  /// deferred, the given ones replace them, under the same incident.
  public static void open(ElementInstance self, List<AwaitedEvent> events, Turn turn) {
    long incidentKey = incidentOf(self);
    if (incidentKey == 0) {
      if (Subscriptions.open(self, events, turn) || turn.replays(Replayed.NO_DEFERRED_EVENTS))
        return;
      incidentKey = turn.lastKey();
    }
    List<Integer> indexes = events.stream().map(AwaitedEvent::index).toList();
    turn.append(new EventsDeferred(self.key(), incidentKey, indexes));
  }

  /// Forgets the events of an instance that will never wait for them.
  public static void drop(ElementInstance self, Turn turn) {
    if (incidentOf(self) != 0) turn.append(new EventsDeferred(self.key(), 0, List.of()));
  }

  /// Whether the instance has deferred events. That includes events whose incident is resolved,
  /// until [#resume] has run.
  static boolean exist(ElementInstance self) {
    return incidentOf(self) != 0;
  }

  /// Opens the deferred events of an active instance if their incident has been resolved.
  ///
  /// @return `false` if the resolved incident was about something else
  static boolean resume(ElementInstance self, Turn turn) {
    if (!exist(self) || turn.state().incidents().get(incidentOf(self)) != null) return false;
    List<Integer> deferred = of(self);
    boolean hasHandlers = !self.isInterrupted() && !Subscriptions.isTakenOver(self, turn);
    ProcessModel model = self.definition().model();
    List<AwaitedEvent> events =
        Subscriptions.awaitedEvents(self).stream()
            .filter(each -> deferred.contains(each.index()))
            .filter(
                each -> hasHandlers || !(model.element(each.index()) instanceof HandlerStartEvent))
            .toList();
    drop(self, turn);
    open(turn.state().elements().get(self.key()), events, turn);
    // The worker gets no job during an incident. A child that still runs creates one when it ends.
    if (self.element() instanceof AdHocSubProcess adHoc && !self.isInterrupted() && self.isEmpty())
      adHoc.resume(turn.state().elements().get(self.key()), turn);
    return true;
  }

  private static long incidentOf(ElementInstance self) {
    long[] deferred = self.deferredEvents();
    return deferred.length == 0 ? 0 : deferred[0];
  }

  /// Encodes [EventsDeferred] for [ElementInstance#deferredEvents]: the incident's key, then the
  /// indexes.
  public static long[] stored(EventsDeferred event) {
    long[] stored = new long[event.incidentKey() == 0 ? 0 : 1 + event.events().size()];
    for (int i = 0; i < stored.length; i++)
      stored[i] = i == 0 ? event.incidentKey() : event.events().get(i - 1);
    return stored;
  }
}
