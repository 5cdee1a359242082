package io.skep.domain.engine;

import io.skep.domain.engine.ModelDraft.Draft;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.TriggeredStartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;

/// Draws events, and what they start, undo or end.
interface EventDrawing {

  /// Draws what the methods here describe.
  Pen pen();

  /// A start event that waits for a message.
  default ModelBuilder startOnMessage(String id, String name) {
    return startOn(id, Trigger.MESSAGE, name);
  }

  /// A start event that waits for a signal.
  default ModelBuilder startOnSignal(String id, String name) {
    return startOn(id, Trigger.SIGNAL, name);
  }

  /// A start event that waits for a time.
  default ModelBuilder startOnTimer(String id, TimerDefinition timer) {
    pen().current = null;
    return pen()
        .next(id, ElementType.START_EVENT, (_, node, _) -> new TimerStartEvent(node, timer));
  }

  /// A start event that waits for a condition to be evaluated.
  default ModelBuilder startOnCondition(String id, ConditionDefinition condition) {
    pen().current = null;
    return pen()
        .next(
            id, ElementType.START_EVENT, (_, node, _) -> new ConditionStartEvent(node, condition));
  }

  private ModelBuilder startOn(String id, Trigger trigger, String name) {
    pen().current = null;
    return pen()
        .next(
            id,
            ElementType.START_EVENT,
            (_, node, _) -> new TriggeredStartEvent(node, trigger, name));
  }

  default ModelBuilder start(String id) {
    pen().next(id, ElementType.START_EVENT, (_, node, _) -> new StartEvent(node));
    pen().scopes.peek().startEvent = pen().current.index;
    return pen().model;
  }

  default ModelBuilder end(String id) {
    return pen().next(id, ElementType.END_EVENT, (_, node, _) -> new EndEvent(node));
  }

  /// An end event that throws an error.
  default ModelBuilder fail(String id, Expression code) {
    return pen().next(id, ElementType.END_EVENT, (_, node, _) -> new ErrorEndEvent(node, code));
  }

  default ModelBuilder fail(String id, String code) {
    return fail(id, StaticText.string(code));
  }

  /// An end event that ends everything in its scope.
  default ModelBuilder terminate(String id) {
    return pen().next(id, ElementType.END_EVENT, (_, node, _) -> new TerminateEndEvent(node));
  }

  default ModelBuilder escalate(String id, String code) {
    return escalate(id, StaticText.string(code));
  }

  default ModelBuilder escalate(String id, Expression code) {
    return pen()
        .next(
            id,
            ElementType.INTERMEDIATE_THROW_EVENT,
            (_, node, _) -> new EscalationThrowEvent(node, code));
  }

  /// Adds a link throw event and its catch event, and continues after the catch event.
  default ModelBuilder link(String from, String to) {
    pen()
        .next(
            from,
            ElementType.INTERMEDIATE_THROW_EVENT,
            (draft, node, _) -> new LinkThrowEvent(node, draft.target.index));
    Draft throwing = pen().current;
    pen().current = null;
    pen().next(to, ElementType.INTERMEDIATE_CATCH_EVENT, (_, node, _) -> new PassThrough(node));
    throwing.target = pen().current;
    return pen().model;
  }

  /// An intermediate catch event.
  default ModelBuilder waitFor(String id, EventDefinition event) {
    return pen()
        .next(
            id,
            ElementType.INTERMEDIATE_CATCH_EVENT,
            (_, node, _) -> new IntermediateCatchEvent(node, event));
  }

  default ModelBuilder broadcast(String id, SignalDefinition signal) {
    return pen()
        .next(
            id,
            ElementType.INTERMEDIATE_THROW_EVENT,
            (_, node, _) -> new SignalThrowEvent(node, signal));
  }

  /// What follows lies in an event sub-process of the current scope, until [#endHandler]. Its start
  /// event is called after it, such as `handler-start`.
  default ModelBuilder handler(String id, EventDefinition event, boolean interrupting) {
    // Those in an ad-hoc sub-process belong to the whole.
    Draft around = pen().scopes.peek();
    Draft scope =
        around.type == ElementType.AD_HOC_SUB_PROCESS_INNER_INSTANCE ? around.scope : around;
    pen()
        .scopes
        .push(
            pen()
                .drawn
                .add(
                    id,
                    ElementType.EVENT_SUB_PROCESS,
                    scope,
                    (draft, node, _) ->
                        new EventSubProcess(node, draft.startEvent, draft.handlers)));
    pen().current = null;
    pen()
        .next(
            id + "-start",
            ElementType.START_EVENT,
            (_, node, _) -> new HandlerStartEvent(node, event, interrupting));
    pen().scopes.peek().startEvent = pen().current.index;
    scope.handlers.add(pen().current.index);
    return pen().model;
  }

  /// Nothing follows an event sub-process.
  default ModelBuilder endHandler() {
    pen().scopes.pop();
    pen().current = null;
    return pen().model;
  }

  /// An event that terminates the activity it is attached to, which is the current element.
  default ModelBuilder interruptedBy(String id, EventDefinition event) {
    return boundary(id, event, true);
  }

  /// Attaches a non-interrupting boundary event to the current element.
  default ModelBuilder accompaniedBy(String id, EventDefinition event) {
    return boundary(id, event, false);
  }

  private ModelBuilder boundary(String id, EventDefinition event, boolean interrupting) {
    int attachedTo = pen().current.index;
    Draft boundary =
        pen()
            .add(
                id,
                ElementType.BOUNDARY_EVENT,
                (_, node, _) -> new BoundaryEvent(node, attachedTo, interrupting, event));
    pen().current.boundaryEvents.add(boundary.index);
    pen().current = boundary;
    return pen().model;
  }

  /// A service task that undoes the activity which is the current element once that was completed.
  default ModelBuilder undoneBy(String event, String handler) {
    Draft activity = pen().current;
    pen().current = null;
    pen().model.task(handler);
    int by = pen().current.index;
    pen().current = activity;
    boundary(event, new CompensationDefinition(by), false);
    pen().current = activity;
    return pen().model;
  }

  /// Has completed activities undone.
  default ModelBuilder undo(String id) {
    return pen()
        .next(
            id,
            ElementType.INTERMEDIATE_THROW_EVENT,
            (_, node, _) -> new CompensationThrowEvent(node, CompensationThrowEvent.ALL));
  }

  /// Has one activity undone if it was completed.
  default ModelBuilder undo(String id, String activity) {
    int only = pen().drawn.find(activity).index;
    return pen()
        .next(
            id,
            ElementType.INTERMEDIATE_THROW_EVENT,
            (_, node, _) -> new CompensationThrowEvent(node, only));
  }
}
