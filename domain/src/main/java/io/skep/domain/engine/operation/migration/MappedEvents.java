package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.ElementEvent.MovedEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.lifecycle.DeferredEvents;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.signal.Signals;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Applies the mapping instructions of a migration to the events that elements wait for.
final class MappedEvents {
  private final ProcessModel target;

  /// Target element IDs by source element ID.
  private final Map<String, String> targets;

  MappedEvents(ProcessModel target, Map<String, String> targets) {
    this.target = target;
    this.targets = targets;
  }

  /// Returns why an instance's events cannot be migrated to their targets, or `null` if they can.
  @Nullable String problemOf(ElementInstance instance, Element to) {
    var sources = new HashMap<Integer, String>();
    for (AwaitedEvent awaited : Subscriptions.awaitedEvents(instance)) {
      AwaitedEvent moved = targetOf(awaited, instance, to);
      if (moved == null) continue;
      String id = instance.definition().model().element(awaited.index()).id();
      String movedId = target.element(moved.index()).id();
      if (awaited.definition().getClass() != moved.definition().getClass())
        return "active element with id '%s' has a catch event with id '%s' and type '%s' that is mapped to a catch event with id '%s' and different type '%s'. The type of a catch event cannot be changed."
            .formatted(instance.element().id(), id, typeOf(awaited), movedId, typeOf(moved));
      String other = sources.put(moved.index(), id);
      if (other != null)
        return "active element with id '%s' has catch events with ids '%s' and '%s' that are both mapped to '%s'. Catch events cannot be merged."
            .formatted(instance.element().id(), other, id, movedId);
    }
    return null;
  }

  private static String typeOf(AwaitedEvent event) {
    String name = event.definition().getClass().getSimpleName();
    return name.replace("Definition", "").toUpperCase(Locale.ROOT);
  }

  /// Returns the target of an event, or `null` if it maps to nothing that the new element waits
  /// for.
  @SuppressWarnings("ReferenceEquality") // a model has one object for each element
  private @Nullable AwaitedEvent targetOf(
      AwaitedEvent awaited, ElementInstance instance, Element to) {
    Element event = instance.definition().model().element(awaited.index());
    String id = event == instance.element() ? to.id() : targets.get(event.id());
    for (AwaitedEvent each : Subscriptions.awaitedEvents(to, target))
      if (target.element(each.index()).id().equals(id)) return each;
    return null;
  }

  /// Returns the indexes of the new element's events that need no subscription: mapped events that
  /// have already occurred, and all event sub-processes of a scope that one of them has
  /// interrupted.
  Set<Integer> spent(ElementInstance instance, Element to, Turn turn) {
    var spent = new HashSet<Integer>();
    if (!instance.isActive()) return spent;
    boolean atAnyStep = !turn.replays(Replayed.MIGRATION_ONLY_AT_REST);
    List<Integer> deferred = DeferredEvents.of(instance);
    for (AwaitedEvent missing : Subscriptions.missing(instance, turn.state().elements())) {
      AwaitedEvent moved = targetOf(missing, instance, to);
      if (moved == null || deferred.contains(missing.index())) continue;
      if (atAnyStep || missing.definition() instanceof TimerDefinition) spent.add(moved.index());
    }
    if (instance.isInterrupted() || Subscriptions.isTakenOver(instance, turn))
      spent.addAll(handlersOf(to));
    return spent;
  }

  /// Indexes of the start events of the event sub-processes in an element of the target.
  List<Integer> handlersOf(Element to) {
    return Subscriptions.awaitedEvents(to, target).stream()
        .map(AwaitedEvent::index)
        .filter(index -> target.element(index) instanceof HandlerStartEvent)
        .toList();
  }

  /// Re-evaluates conditions whose expression differs in the target, as they may already be true.
  ///
  /// @param kept of an element instance that was migrated
  /// @param before the events of those subscriptions in the source, in the same order
  static void checkChangedConditions(List<MovedEvent> kept, List<Element> before, Turn turn) {
    for (int i = 0; i < kept.size(); i++) {
      ConditionSubscription waiting = turn.state().conditions().get(kept.get(i).subscriptionKey());
      if (waiting == null) continue;
      Element now = waiting.place().definition().model().element(waiting.event());
      if (!conditionOf(now).equals(conditionOf(before.get(i))))
        turn.then(new CheckCondition(waiting.key()));
    }
  }

  private static String conditionOf(Element event) {
    return ((ConditionDefinition) Subscriptions.definition(event)).condition().text();
  }

  /// Reopens interrupting subscriptions as non-interrupting if their event no longer interrupts in
  /// the target, so that they outlast the first occurrence. Names and correlation keys stay the
  /// same.
  ///
  /// @param key of an element instance that was migrated
  static void prolong(long key, List<MovedEvent> kept, Turn turn) {
    var elements = turn.state().elements();
    for (MovedEvent moved : kept) {
      ElementInstance self = elements.get(key);
      int event = moved.event();
      if (!(self.definition().model().element(event) instanceof AttachedEvent attached)
          || attached.interrupting()) continue;
      long part = moved.subscriptionKey();
      int i = 0;
      while (self.partKey(i) != part) i++;
      switch (elements.parts(self.partKind(i)).get(part)) {
        case ProcessSubscription message when message.start().interrupting() -> {
          var was = message.start();
          self.end(part, turn);
          var start =
              new ProcessSubscription.Start(event, was.messageName(), was.correlationKey(), false);
          ProcessSubscriptions.open(self, start, turn);
        }
        case SignalSubscription signal when signal.start().interrupting() -> {
          var was = signal.start();
          self.end(part, turn);
          var start = new SignalSubscription.Start(event, was.signalName(), was.tenantId(), false);
          Signals.listen(self, start, turn);
        }
        case ConditionSubscription condition when condition.start().interrupting() -> {
          self.end(part, turn);
          Conditions.open(self, new ConditionSubscription.Start(event, false), turn);
        }
        // A timer reads this flag from its event each time it fires.
        default -> {}
      }
    }
  }
}
