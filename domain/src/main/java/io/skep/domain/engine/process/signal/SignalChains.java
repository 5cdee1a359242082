package io.skep.domain.engine.process.signal;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.FollowUpBacklog;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.SignalStartsCounted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;

/// Ends chains of processes that start each other by signals. None of their instances does much, so
/// the partition counts them all together, for as long as there are follow-ups left.
public final class SignalChains {
  static final int MAX_STARTS = 50_000;

  private SignalChains() {}

  /// Counts what a signal is about to start.
  ///
  /// @return whether it may be thrown; else there is an incident
  public static boolean allow(ElementInstance thrower, String name, Turn turn) {
    if (!turn.isContinuing() || !turn.has(Feature.RUNAWAY_LIMITS)) return true;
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

  /// After a turn that has gone on with follow-ups.
  public static void forgetIfOver(Turn turn) {
    FollowUpBacklog backlog = turn.state().backlog();
    if (backlog.isEmpty() && backlog.signalStarts() != 0)
      turn.append(new SignalStartsCounted(-1, 0));
  }
}
