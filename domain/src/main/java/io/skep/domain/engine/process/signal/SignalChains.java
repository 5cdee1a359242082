package io.skep.domain.engine.process.signal;

import io.skep.domain.engine.FollowUpBacklog;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.SignalStartsCounted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;

/// Stops endless chains of processes that start each other by signals. No single instance exceeds a
/// limit, so the partition counts all signal starts together, as long as follow-ups are pending.
public final class SignalChains {
  static final int MAX_STARTS = 50_000;

  private SignalChains() {}

  /// Counts the instances that a signal is about to start.
  ///
  /// @return whether the signal may be thrown; `false` if there is an incident
  public static boolean allow(ElementInstance thrower, String name, Turn turn) {
    if (!turn.isContinuing() || turn.replays(Replayed.UNLIMITED_RUNAWAYS)) return true;
    String tenantId = thrower.definition().tenantId();
    int starts = turn.state().startSubscriptions().of(Trigger.SIGNAL, name, tenantId).size();
    if (starts == 0) return true;
    long before = turn.state().backlog().signalStarts();
    if (before < MAX_STARTS) {
      turn.append(new SignalStartsCounted(-1, before + starts));
      return true;
    }
    Incidents.raise(
        thrower,
        IncidentType.UNKNOWN,
        "Expected signals to start at most %d instances without a pause, but signal '%s' would start more. If processes start each other without an end, cancel the instance. Resolve the incident to let them start as many again."
            .formatted(MAX_STARTS, name),
        turn);
    return false;
  }

  /// Resets the count if no follow-ups are pending. Runs after each turn that continued follow-ups.
  public static void forgetIfOver(Turn turn) {
    FollowUpBacklog backlog = turn.state().backlog();
    if (backlog.signalStarts() != 0 && !turn.state().hasRunnableSteps())
      turn.append(new SignalStartsCounted(-1, 0));
  }
}
