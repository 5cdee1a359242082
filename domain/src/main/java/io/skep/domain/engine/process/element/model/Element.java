package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;

/// A node of a deployed process: what was deployed, and what it does.
public sealed interface Element extends ScopeBehavior
    permits Container,
        PassingElement,
        IntermediateCatchEvent,
        SignalThrowEvent,
        ErrorEndEvent,
        EscalationThrowEvent,
        CompensationThrowEvent,
        LinkThrowEvent,
        JobTask,
        UserJobTask,
        NativeUserTask,
        CallActivity,
        ReceiveTask,
        ScriptTask,
        DecisionTask,
        ExclusiveGateway,
        ParallelGateway,
        InclusiveGateway,
        EventBasedGateway {

  Node node();

  default String id() {
    return node().id();
  }

  default int index() {
    return node().index();
  }

  default ElementType type() {
    return node().type();
  }

  /// Whether tokens on its incoming flows wait for each other.
  default boolean isJoin() {
    return false;
  }

  /// The events it is there to wait for; those on its edge are not among them.
  default List<AwaitedEvent> awaitedEvents(ProcessModel model) {
    return List.of();
  }

  /// Whether it is left when one of its awaited events occurs, and the event entered. What is ended
  /// by another event has to be terminated before that is entered.
  default boolean isLeftByEvents() {
    return false;
  }

  /// Whether it ends everything else in its scope when it is left.
  default boolean endsScope() {
    return false;
  }

  /// What it does when it is entered and its inputs are in place. If an incident stops it, this is
  /// called again.
  void enter(ElementInstance self, Turn turn);

  /// The kind of the execution listeners that run before it is entered.
  default JobKind firstListenerKind() {
    return JobKind.START_LISTENER;
  }

  /// Whether it takes steps while it is active, which an incident can stop; see [#resume].
  default boolean hasOwnSteps() {
    return false;
  }

  /// Repeats the step that an incident has stopped. Called only if it [#hasOwnSteps].
  default void resume(ElementInstance self, Turn turn) {}
}
