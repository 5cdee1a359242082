package io.skep.domain.engine;

import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An input of a turn that its events do not show. The history derives the causes of instances from
/// these and from the events. They are not part of the state, the records or the digest, and refer
/// only to immutable values.
@NullMarked
public sealed interface TurnCause {
  /// The number of the [Outcome]'s events that came before it.
  int firstEvent();

  /// A turn has begun. It lasts until the next one of these.
  ///
  /// @param target the element instance that the command addresses, or the owner of its job, user
  ///   task, incident or timer; `null` if it addresses none, or was not accepted
  /// @param targetKey the key in the command; 0 if it has none
  /// @param nowMs the time of processes, epoch milliseconds
  record CommandRun(
      int firstEvent, Command command, @Nullable Place target, long targetKey, long nowMs)
      implements TurnCause {}

  /// A message, signal, timer or condition starts an instance.
  ///
  /// @param instance the place of the new process instance
  /// @param event the index of the start event
  record StartEventOccurred(int firstEvent, Place instance, int event, JsonObject variables)
      implements TurnCause {}

  /// A signal has reached an element instance.
  ///
  /// @param event the index of the event that catches it
  record SignalReceived(
      int firstEvent, Place holder, int event, long signalKey, String name, JsonObject variables)
      implements TurnCause {}

  /// The start event of the preceding [StartEventOccurred] has caught this signal.
  record SignalStarted(int firstEvent, long processInstanceKey, long signalKey)
      implements TurnCause {}

  /// An instance has thrown a signal, so it is no input if it reaches the same root instance.
  record SignalThrown(int firstEvent, long processInstanceKey, long signalKey)
      implements TurnCause {}

  /// The turn has run a cause of a root instance late, or has left some of it for later.
  ///
  /// @param moment when the cause has arrived or occurred
  record Delayed(int firstEvent, long rootKey, Moment moment) implements TurnCause {}

  /// The timer that is triggered next was fired by an operator, while its instance was delayed.
  record TimerFired(int firstEvent, long timerKey) implements TurnCause {}

  /// A variable was set to the value that it already had. Reported only for values of more than
  /// [#LONG_BYTES].
  record ValueRepeated(
      int firstEvent,
      long processInstanceKey,
      long scopeKey,
      long variableKey,
      JsonObject document,
      int member)
      implements TurnCause {
    /// Above this size, a reference to a variable is clearly shorter than its value.
    public static final int LONG_BYTES = 128;
  }

  /// An expression has read the variable `camunda`, which has the cluster variables.
  ///
  /// @param expression `null` for a decision
  /// @param variables those of all tenants
  record ClusterVariablesRead(
      int firstEvent,
      long processInstanceKey,
      @Nullable Expression expression,
      List<ClusterVariable> variables,
      String tenantId)
      implements TurnCause {}

  /// Expressions of an instance have drawn random numbers.
  ///
  /// @param seed a turn with this seed draws the same numbers first
  record RandomDrawn(int firstEvent, long processInstanceKey, long seed, int count)
      implements TurnCause {}
}
