package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.compensation.CompensationEvent.CompensationCreated;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Installs the timers and subscriptions of an imported element, including those for compensation.
final class EventImport {
  private final Installation in;
  private final Turn turn;
  private final TimerImport timers;

  EventImport(Installation in) {
    this.in = in;
    turn = in.turn;
    timers = new TimerImport(in);
  }

  /// Opens the listed subscriptions and, unless the import is exact, the missing ones.
  ///
  /// @return indexes of the events that wait for an incident of the element
  List<Integer> install(Imported it) {
    boolean waits = it.stage == Stage.ACTIVE || it.stage == Stage.COMPLETING;
    if (ElementImport.isScope(it.element()) && (waits || it.stage == Stage.DONE))
      it.given.get("compensable").items().forEach(each -> compensable(each, it));
    if (!waits) return List.of();
    var left = new ArrayList<>(Subscriptions.awaitedEvents(it.self()));
    listed(it, "timers", TimerDefinition.class, left);
    listed(it, "messages", MessageDefinition.class, left);
    listed(it, "signals", SignalDefinition.class, left);
    listed(it, "conditions", ConditionDefinition.class, left);
    var deferred = new ArrayList<Integer>();
    for (Given id : it.given.get("deferredEvents").items()) {
      AwaitedEvent event = take(id, EventDefinition.class, it, left);
      if (event != null) deferred.add(event.index());
    }
    if (in.isExact || !expectsEvents(it)) return Collections.unmodifiableList(deferred);
    boolean isHeldUp = !it.element().hasOwnSteps() && !it.given.get("incidents").items().isEmpty();
    for (AwaitedEvent event : left) {
      String list = listOf(event.definition());
      if (list == null || !isMissing(event, it)) continue;
      if (isHeldUp) deferred.add(event.index());
      else open(event, it.given.get(list).unlisted(idOf(event, it)), it);
    }
    return Collections.unmodifiableList(deferred);
  }

  private boolean expectsEvents(Imported it) {
    return it.stage == Stage.ACTIVE && it.self().endedBy() < 0 && !in.steps.ends(it);
  }

  private boolean isMissing(AwaitedEvent event, Imported it) {
    ElementInstance self = it.self();
    if (it.model().element(event.index()) instanceof HandlerStartEvent
        && (self.isInterrupted() || Subscriptions.isTakenOver(self, turn))) return false;
    boolean mayHaveRunOut = event.definition() instanceof TimerDefinition && !event.interrupting();
    return !(mayHaveRunOut && it.given.has("timers"));
  }

  /// Returns the name of the event's list in the format, or `null` if it has no subscription
  /// because the throwing element looks it up.
  private static @Nullable String listOf(EventDefinition event) {
    return switch (event) {
      case TimerDefinition _ -> "timers";
      case MessageDefinition _ -> "messages";
      case SignalDefinition _ -> "signals";
      case ConditionDefinition _ -> "conditions";
      default -> null;
    };
  }

  private static String idOf(AwaitedEvent event, Imported it) {
    return it.model().element(event.index()).id();
  }

  private void listed(
      Imported it, String list, Class<? extends EventDefinition> kind, List<AwaitedEvent> left) {
    for (Given given : it.given.get(list).items()) {
      AwaitedEvent event = take(given.get("eventId"), kind, it, left);
      if (event == null) given.skip();
      else open(event, given, it);
    }
  }

  /// Removes the event with this ID from `left` and returns it. Records an error if there is none.
  private static @Nullable AwaitedEvent take(
      Given id, Class<? extends EventDefinition> kind, Imported it, List<AwaitedEvent> left) {
    String name = id.text("");
    for (int i = 0; i < left.size(); i++)
      if (kind.isInstance(left.get(i).definition()) && idOf(left.get(i), it).equals(name))
        return left.remove(i);
    id.expected(
        "an event of this kind that '%s' waits for, listed once".formatted(it.element().id()));
    return null;
  }

  /// @param given absent if the event is not listed
  private void open(AwaitedEvent event, Given given, Imported it) {
    int index = event.index();
    switch (event.definition()) {
      case TimerDefinition timer -> timers.install(event, timer, given, it);
      case MessageDefinition(Expression name, Expression correlationKey) -> {
        String message = text(given.get("name"), it, () -> Extraction.text(it.self(), name, turn));
        String key =
            text(
                given.get("correlationKey"),
                it,
                () -> Extraction.correlationKey(it.self(), correlationKey, turn));
        if (message != null && key != null)
          ProcessSubscriptions.open(
              it.self(),
              new ProcessSubscription.Start(index, message, key, event.interrupting()),
              turn);
      }
      case SignalDefinition(Expression name) -> {
        String signal = text(given.get("name"), it, () -> Extraction.text(it.self(), name, turn));
        String tenantId = it.place.definition().tenantId();
        if (signal != null)
          Signals.listen(
              it.self(),
              new SignalSubscription.Start(index, signal, tenantId, event.interrupting()),
              turn);
      }
      default -> {
        if (given.isAbsent()) given.workedOut("the condition, from the model");
        Conditions.open(
            it.self(), new ConditionSubscription.Start(index, event.interrupting()), turn);
      }
    }
  }

  /// Returns the given text, or else evaluates the model's expression; `null` if that fails.
  static @Nullable String text(Given given, Imported it, Supplier<@Nullable String> ofModel) {
    if (!given.isAbsent()) return given.text("");
    String text = it.evaluated(given, ofModel.get());
    if (text != null) given.workedOut("'%s', from the model".formatted(text));
    return text;
  }

  private void compensable(Given given, Imported it) {
    if (!in.hasRoom(1)) return;
    if (given.has("eventId")) {
      Element event =
          it.lookups.element(
              given.get("eventId"), Lookups::isCompensationEvent, "a compensation boundary event");
      var _ = given.get("activityId").text("");
      if (event != null)
        turn.append(new CompensationCreated(turn.nextKey(), it.place, event.index()));
      return;
    }
    Element activity =
        it.lookups.element(
            given.get("activityId"),
            each -> !undoingEvents(each, it).isEmpty(),
            "an activity with a compensation boundary event");
    if (activity == null) return;
    for (int event : undoingEvents(activity, it))
      turn.append(new CompensationCreated(turn.nextKey(), it.place, event));
  }

  private static List<Integer> undoingEvents(Element activity, Imported it) {
    return activity.node().boundaryEvents().stream()
        .filter(event -> Lookups.isCompensationEvent(it.model().element(event)))
        .toList();
  }
}
