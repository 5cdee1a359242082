package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.EventTriggered;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.lifecycle.Endings;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.message.CatchUpStarts;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.timer.LateTimers;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent.TimerCreated;
import io.skep.domain.engine.process.timer.Timers;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// What an element instance waits for beside its work: its own event, those of its boundary events,
/// or those behind an event-based gateway.
public final class Subscriptions {
  private Subscriptions() {}

  /// Starts to wait. Either everything is waited for, or there is an incident and nothing has
  /// changed.
  ///
  /// @return whether all went well
  public static boolean open(ElementInstance self, Turn turn) {
    return open(self, awaitedEvents(self), turn);
  }

  /// Starts to wait for some of the events. As above.
  public static boolean open(ElementInstance self, List<AwaitedEvent> awaited, Turn turn) {
    if (awaited.isEmpty()) return true;
    var opening = new Opening(self, turn);
    for (AwaitedEvent each : awaited) if (!opening.prepare(each)) return false;
    opening.open();
    return true;
  }

  /// All that an element waits for while it is active.
  public static List<AwaitedEvent> awaitedEvents(ElementInstance self) {
    return awaitedEvents(self.element(), self.definition().model());
  }

  public static List<AwaitedEvent> awaitedEvents(Element element, ProcessModel model) {
    List<AwaitedEvent> own = element.awaitedEvents(model);
    List<Integer> boundaryEvents = element.node().boundaryEvents();
    List<Integer> handlers = element instanceof Container scope ? scope.handlers() : List.of();
    if (boundaryEvents.isEmpty() && handlers.isEmpty()) return own;
    var awaited = new ArrayList<AwaitedEvent>(own);
    for (int index : boundaryEvents) awaited.add(((AttachedEvent) model.element(index)).awaited());
    for (int index : handlers) awaited.add(((AttachedEvent) model.element(index)).awaited());
    return awaited;
  }

  /// Whether any element of a model waits for an event of a kind.
  public static boolean awaitsAny(ProcessModel model, Class<? extends EventDefinition> kind) {
    return model.elements().stream()
        .flatMap(element -> awaitedEvents(element, model).stream())
        .anyMatch(event -> kind.isInstance(event.definition()));
  }

  /// What an active element does not wait for although it should: somebody has put the element
  /// there, and it could not be found out what to wait for. There is an incident then.
  public static List<AwaitedEvent> missing(ElementInstance self, ElementInstanceTable elements) {
    var there = new HashSet<Integer>();
    for (int i = 0; i < self.partCount(); i++)
      if (elements.parts(self.partKind(i)).get(self.partKey(i)) instanceof Subscription<?> awaited)
        there.add(awaited.event());
    return awaitedEvents(self).stream()
        .filter(awaited -> !there.contains(awaited.index()))
        .filter(awaited -> !isThrown(awaited.definition()))
        .toList();
  }

  /// Starts to wait for what is [#missing] because of an incident. Not for the event sub-processes
  /// of a scope that is taken over, and not if only timers are missing that may have run out.
  ///
  /// @param isSure whether the incident cannot have been about anything else
  public static void openMissing(ElementInstance self, boolean isSure, Turn turn) {
    ProcessModel model = self.definition().model();
    var missing = new ArrayList<>(missing(self, turn.state().elements()));
    if (!missing.isEmpty() && isTakenOver(self, turn))
      missing.removeIf(each -> model.element(each.index()) instanceof HandlerStartEvent);
    if (isSure || !missing.stream().allMatch(Subscriptions::mayHaveRunOut))
      open(self, missing, turn);
  }

  private static boolean mayHaveRunOut(AwaitedEvent event) {
    return event.definition() instanceof TimerDefinition && !event.interrupting();
  }

  /// Whether an event sub-process runs in a scope that has ended everything else in it.
  public static boolean isTakenOver(ElementInstance scope, Turn turn) {
    if (!scope.hasChildren()) return false;
    ElementInstance first = turn.state().elements().get(scope.firstChild());
    return first.element() instanceof EventSubProcess handler
        && scope.definition().model().element(handler.startEvent())
            instanceof HandlerStartEvent start
        && start.interrupting();
  }

  private static boolean isThrown(EventDefinition event) {
    return event instanceof ThrownDefinition || event instanceof CompensationDefinition;
  }

  /// The name of the message that is waited for, `null` if it is none or not known before.
  public static String staticMessageName(AwaitedEvent awaited) {
    return awaited.definition() instanceof MessageDefinition(Expression name, _)
            && name instanceof StaticText fixed
        ? fixed.text()
        : null;
  }

  /// What is to be waited for, found out before anything is opened.
  private record Opening(
      ElementInstance self,
      Turn turn,
      List<ProcessSubscription.Start> messages,
      List<Timer.Start> timers,
      List<SignalSubscription.Start> signals,
      List<ConditionSubscription.Start> conditions) {

    Opening(ElementInstance self, Turn turn) {
      this(self, turn, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    // An event's expressions see what its activity can see, the activity's own inputs included.
    boolean prepare(AwaitedEvent awaited) {
      return switch (awaited.definition()) {
        // Whoever throws it finds the event.
        case ThrownDefinition _, CompensationDefinition _ -> true;
        case TimerDefinition timer -> add(timers, Timers.start(self, awaited.index(), timer, turn));
        case ConditionDefinition _ ->
            conditions.add(
                new ConditionSubscription.Start(awaited.index(), awaited.interrupting()));
        case SignalDefinition(Expression name) -> {
          String signalName = Extraction.text(self, name, turn);
          yield signalName != null
              && signals.add(
                  new SignalSubscription.Start(
                      awaited.index(),
                      signalName,
                      self.definition().tenantId(),
                      awaited.interrupting()));
        }
        case MessageDefinition(Expression name, Expression correlationKey) -> {
          String messageName = Extraction.text(self, name, turn);
          String key =
              messageName == null ? null : Extraction.correlationKey(self, correlationKey, turn);
          yield key != null
              && messages.add(
                  new ProcessSubscription.Start(
                      awaited.index(), messageName, key, awaited.interrupting()));
        }
      };
    }

    private static <T> boolean add(List<T> to, T start) {
      return start != null && to.add(start);
    }

    void open() {
      long lastKey = turn.lastKey();
      for (var message : messages) ProcessSubscriptions.open(self, message, turn);
      CatchUpStarts.onWait(self, lastKey, messages, timers, turn);
      for (var timer : timers) {
        long key = turn.nextKey();
        turn.append(new TimerCreated(key, self.key(), timer, self.place()));
        if (turn.lateMoment() != null) LateTimers.started(key, turn);
      }
      for (var signal : signals) Signals.listen(self, signal, turn);
      for (var condition : conditions) Conditions.open(self, condition, turn);
    }
  }

  /// What an event waits for.
  public static EventDefinition definition(Element event) {
    return switch (event) {
      case AttachedEvent attached -> attached.event();
      case IntermediateCatchEvent caught -> caught.event();
      default ->
          throw new IllegalStateException(
              "Expected an event that is waited for, but it is '%s'".formatted(event.id()));
    };
  }

  /// Whether an event still has an effect on what waits for it.
  ///
  /// @param event index of the event
  public static boolean mayOccur(ElementInstance holder, int event, Turn turn) {
    if (turn.state().elements().suspended().has(holder.processInstanceKey())) return false;
    // An instance that was imported, or began to complete under older logic, still has
    // subscriptions.
    if (holder.isCompleting() && !turn.replays(Replayed.EVENTS_WHILE_COMPLETING)) return false;
    // A scope that is about to be left has no room for anything new.
    boolean isOfHandler = holder.definition().model().element(event) instanceof HandlerStartEvent;
    if (isOfHandler) return holder.isActive() && goesOn(holder, turn);
    // A scope that is cleared lives on, and so do the events on its edge.
    if (holder.isInterrupted() && !turn.replays(Replayed.NO_BOUNDARY_EVENTS_WHILE_CLEARING))
      return !holder.isTerminating()
          && goesOn(turn.state().elements().get(holder.aroundKey()), turn);
    return goesOn(holder, turn);
  }

  /// Whether neither an instance nor anything around it has been ended and is only waiting to be
  /// terminated.
  public static boolean goesOn(ElementInstance holder, Turn turn) {
    for (ElementInstance at = holder;
        at != null;
        at = turn.state().elements().get(at.aroundKey())) {
      if (at.isTerminating() || at.endedBy() >= 0 || at.isInterrupted()) return false;
    }
    return true;
  }

  /// Something that was waited for has happened.
  ///
  /// @param event index of the event
  /// @param variables what came with it
  public static void occur(ElementInstance holder, int event, JsonObject variables, Turn turn) {
    if (event == holder.element().index()) {
      turn.then(new CompleteElement(holder.key(), variables));
    } else if (!variables.isEmpty() && Camunda7Rules.applyTo(holder, turn)) {
      Camunda7Variables.set(holder, variables, turn);
      occur(holder, event, Turn.nothing(), turn);
    } else if (holder.element().isLeftByEvents()) {
      turn.append(new EventTriggered(holder.key(), event, true, variables));
      turn.then(new CompleteElement(holder.key(), Turn.nothing()));
    } else if (holder.definition().model().element(event) instanceof HandlerStartEvent start) {
      int handler = start.node().scope();
      if (start.interrupting()) Endings.interrupt(holder.key(), handler, variables, turn);
      else Scopes.occur(holder.key(), handler, variables, turn);
    } else {
      var boundary = (BoundaryEvent) holder.definition().model().element(event);
      boolean interrupting = boundary.interrupting();
      turn.append(new EventTriggered(holder.key(), event, interrupting, variables));
      turn.then(
          interrupting
              ? new TerminateElement(holder.key())
              : new EnterEvent(holder.scopeKey(), event, variables));
    }
  }
}
