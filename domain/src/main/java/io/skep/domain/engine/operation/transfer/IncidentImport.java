package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.EventsDeferred;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import java.util.List;

/// Installs the incidents of an imported element. An incident that blocks nothing is dropped, or is
/// an error in an exact import.
final class IncidentImport {
  private static final List<IncidentType> TYPES = List.of(IncidentType.values());

  private final Installation in;
  private final Turn turn;

  IncidentImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  /// @param deferred indexes of the events whose subscriptions wait for one of the incidents
  void install(Imported it, List<Integer> deferred) {
    long deferredBy = 0;
    for (Given given : it.given.get("incidents").items()) {
      boolean stops = it.isProcess() && it.stoppedBy == 0 && given.get("stopsSteps").flag();
      boolean defers =
          (given.get("defersEvents").flag() || !in.isExact) && !stops && deferredBy == 0;
      defers &= !deferred.isEmpty() || defersNone(given, it);
      boolean isHeldUp = deferredBy != 0 || it.incidents > 0;
      if (!in.hasRoom(1) || (!stops && !defers && repeatsNothing(it, isHeldUp))) {
        if (in.isExact)
          given.fault("Expected an incident that blocks the element, but it does not");
        given.workedOut("no incident: the element has all that it waits for");
        given.skip();
        continue;
      }
      long key = raise(given, it, IncidentType.UNKNOWN, 0, in);
      if (stops) it.stoppedBy = key;
      else if (defers) deferredBy = key;
      else it.incidents++;
    }
    // Without an incident, a pending step opens the events. The element's key marks that case.
    if (!deferred.isEmpty() || deferredBy != 0)
      turn.append(
          new EventsDeferred(
              it.key(), deferredBy == 0 ? it.key() : deferredBy, List.copyOf(deferred)));
  }

  /// A migration or an interruption can leave such an incident without events. Its resolution must
  /// still not repeat a step of the element.
  private boolean defersNone(Given incident, Imported it) {
    return !turn.replays(Replayed.NO_IMPORTED_HOLDS)
        && incident.get("defersEvents").flag()
        && it.self().isActive()
        && it.element().hasOwnSteps();
  }

  /// @param isHeldUp whether it has an incident already, whose resolution opens what is missing
  private boolean repeatsNothing(Imported it, boolean isHeldUp) {
    return it.self().isActive()
        && !it.element().hasOwnSteps()
        && (!in.isExact || it.self().part(PartKind.JOB) == 0)
        && ((isHeldUp && !turn.replays(Replayed.NO_IMPORTED_HOLDS))
            || Subscriptions.missing(it.self(), turn.state().elements()).isEmpty());
  }

  /// Creates one incident.
  ///
  /// @param jobKey 0 if it is not about a job
  /// @return its key
  static long raise(Given given, Imported it, IncidentType usual, long jobKey, Installation in) {
    IncidentType type = given.get("type").oneOf(TYPES);
    long key = in.turn.nextKey();
    in.turn.append(
        new IncidentCreated(
            key,
            type == null ? usual : type,
            messageOf(given, jobKey),
            it.key(),
            jobKey,
            it.place));
    in.findings.name(NewKey.Kind.INCIDENT, given, key);
    return key;
  }

  static String messageOf(Given incident, long jobKey) {
    return incident.get("message").text(jobKey == 0 ? "" : "No more retries left.");
  }
}
