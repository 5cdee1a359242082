package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.AllowanceChanged;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The limit of logic version 18, which remains only to replay its log entries. It stops an
/// instance as the [MemoryLimit] does, but counts active elements, for each called instance apart.
public final class ElementLimit {
  /// The highest limit, however large the heap is.
  private static final int MAX_ELEMENTS = 1_000_000;

  /// A smaller instance stores no [ElementAllowance].
  private static final int WATCHED_ELEMENTS = 1_000;

  /// [Runaways] measures a loop only now and then, so it lets it grow by up to this many elements,
  /// scaled to the heap, and by those of a few turns.
  private static final int LOOP_ELEMENTS = Runaways.MAX_ELEMENTS + 20_000;

  private static final int TURN_ELEMENTS = 2_000;

  private static final int ELEMENTS_PER_MEGABYTE = 512;

  /// An element takes about 830 bytes, so this is a little over half of the heap.
  private static final int MOST_PER_MEGABYTE = 700;

  private static final int ALWAYS_FITTING = 20_000;

  private ElementLimit() {}

  /// The number of active elements at which an instance first gets an incident.
  public static int of(HeapLimits limits) {
    if (!limits.isKnown()) return MAX_ELEMENTS;
    int byHeap = (limits.heapMegabytes() - HeapLimits.IDLE_MEGABYTES) * ELEMENTS_PER_MEGABYTE;
    return Math.clamp(byHeap, limits.scaled(LOOP_ELEMENTS) + TURN_ELEMENTS, MAX_ELEMENTS);
  }

  /// Stops a step that enters an element if its process instance is at the limit.
  ///
  /// @param scope in which the element is entered; `null` if it has ended
  /// @return whether the step must not run now. In that case, it has been stored
  static boolean stops(Command step, @Nullable ElementInstance scope, Turn turn) {
    if (scope == null || scope.owner().elements() < WATCHED_ELEMENTS) return false;
    if (turn.replays(Replayed.NO_ELEMENT_LIMIT) || !scope.isActive() || scope.isInterrupted())
      return false;
    ElementInstance process = turn.state().elements().get(scope.processInstanceKey());
    if (process.isTerminating()) return false;
    int elements = process.owner().elements();
    ElementAllowance allowance = adjusted(process.allowance(), elements, of(turn.limits()));
    boolean isReached = elements >= allowance.baseline() + allowance.limit();
    if (isReached) allowance = new ElementAllowance(allowance.baseline(), allowance.limit(), true);
    if (!allowance.equals(process.allowance()))
      turn.append(new AllowanceChanged(process.key(), allowance));
    if (!isReached) return false;

    long incidentKey = process.stoppedBy();
    if (turn.state().incidents().get(incidentKey) == null) {
      String message = describe(allowance, StepOwners.targetOf(step, scope).id(), process, turn);
      Incidents.raise(process, IncidentType.UNKNOWN, message, turn);
      incidentKey = turn.lastKey();
    }
    turn.append(new StepsStopped(process.key(), incidentKey, List.of(step)));
    return true;
  }

  /// An instance may add the whole limit to a size that it has reached without one: in an earlier
  /// release, before an import, or under a leader with a larger heap.
  private static ElementAllowance adjusted(
      @Nullable ElementAllowance known, int elements, int limit) {
    if (known == null)
      return new ElementAllowance(elements < 2 * WATCHED_ELEMENTS ? 0 : elements, limit, false);
    if (known.limit() == limit || known.isExhausted()) return known;
    boolean isBeyond = limit < known.limit() && elements >= known.baseline() + limit;
    return new ElementAllowance(isBeyond ? elements : known.baseline(), limit, false);
  }

  private static String describe(
      ElementAllowance allowance, String elementId, ElementInstance process, Turn turn) {
    int elements = process.owner().elements();
    ElementAllowance next = renewed(allowance, elements, turn.limits());
    int more = next.baseline() + next.limit() - elements;
    return "Expected at most %d active elements in the process instance, but it needs more, and was stopped at '%s' of process '%s'. Its timer cycles wait, and it takes no non-interrupting message or signal. If it grows by mistake, for example because a reminder leads back into its task, cancel or migrate it. %s"
        .formatted(
            allowance.baseline() + allowance.limit(),
            elementId,
            process.definition().bpmnProcessId(),
            more > 0
                ? "Resolve the incident to allow %d more.".formatted(more)
                : "The heap has no room for more: to continue it, increase SKEP_MEMORY and resolve the incident.");
  }

  /// The allowance after an incident. It never lets the instance outgrow the heap.
  private static ElementAllowance renewed(ElementAllowance known, int elements, HeapLimits limits) {
    int limit = of(limits);
    if (!known.isExhausted() || !limits.isKnown())
      return new ElementAllowance(elements, limit, false);
    int most = Math.max(ALWAYS_FITTING, limits.heapMegabytes() * MOST_PER_MEGABYTE);
    return new ElementAllowance(
        Math.min(elements, Math.max(known.baseline(), most - limit)), limit, false);
  }

  /// Grants the limit again, as far as the heap allows, if an incident that has just ended kept the
  /// steps of a large process instance. That includes the incident of a runaway, which promises as
  /// much again.
  ///
  /// @param holder the element instance that had the incident
  static void renew(ElementInstance holder, long incidentKey, Turn turn) {
    if (holder.allowance() == null || holder.stoppedBy() != incidentKey || holder.isTerminating())
      return;
    var renewed = renewed(holder.allowance(), holder.owner().elements(), turn.limits());
    turn.append(new AllowanceChanged(holder.key(), renewed));
  }
}
