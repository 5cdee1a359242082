package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.message.MessageCommand.ReopenSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.signal.SignalCommand.ReachListeners;
import java.util.List;

/// Turns an unexpected exception in a step into an incident of the step's process instance. The
/// instance stores the step, as for [Runaways], and retries it when the incident is resolved.
public final class StepFaults {
  private StepFaults() {}

  /// Stops the instance of a step that has been rolled back.
  public static void stop(Command step, RuntimeException bug, Turn turn) {
    if (step instanceof ContinueCatchUp(long processInstanceKey)) {
      stop(processInstanceKey, step, bug, turn);
      return;
    }
    if (!(step instanceof EventDelivery delivery)) {
      stop(StepOwners.elementOf(step, turn), step, bug, turn);
      return;
    }
    switch (delivery) {
      // The message's partition waits for an answer, and can offer the message to another instance.
      case CorrelateMessage message -> {
        ProcessSubscriptions.refuse(message, turn);
        stopWaiting(message.subscriptionKey(), bug, turn);
      }
      case CorrelateAwaited message -> {
        ProcessSubscriptions.refuse(message, turn);
        stopWaiting(message.subscriptionKey(), bug, turn);
      }
      case ReachListeners reach -> {
        Part listener = turn.state().signalSubscriptions().get(reach.upToKey());
        if (listener != null) stop(listener.elementInstanceKey(), step, bug, turn);
      }
    }
  }

  private static void stopWaiting(long subscriptionKey, RuntimeException bug, Turn turn) {
    Part waiting = turn.state().processSubscriptions().get(subscriptionKey);
    if (waiting != null)
      stop(waiting.elementInstanceKey(), new ReopenSubscription(subscriptionKey), bug, turn);
  }

  private static void stop(long elementInstanceKey, Command step, RuntimeException bug, Turn turn) {
    ElementInstance at = turn.state().elements().get(elementInstanceKey);
    if (at == null) return;
    ElementInstance process = turn.state().elements().get(at.processInstanceKey());
    long incidentKey = process.stoppedBy();
    if (incidentKey == 0 || turn.state().incidents().get(incidentKey) == null) {
      String message =
          "Expected to go on at '%s', but met a fault in the engine: %s. Resolve the incident to try this step again, or first change the variables, modify the instance or migrate it. The broker's log has the details for a bug report."
              .formatted(StepOwners.targetOf(step, at).id(), bug.getClass().getSimpleName());
      Incidents.raise(process, IncidentType.UNKNOWN, message, turn);
      incidentKey = turn.lastKey();
    }
    turn.append(new StepsStopped(process.key(), incidentKey, List.of(step)));
  }
}
