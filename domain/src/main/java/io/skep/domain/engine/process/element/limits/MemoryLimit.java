package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.ElementEvent.AllowanceChanged;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Limits the [Weight] of a root instance with its called instances and large values, however often
/// it waits while it grows. A cancellation or a check for runaways loads all of them, so together
/// they have to fit into [HeapLimits#weightBytes].
///
/// An instance at the limit gets an incident, and stores the steps that would enter elements, as
/// for [Runaways]. Events that can repeat would add such steps without bound, so its timer cycles
/// do not fire, and it declines non-interrupting messages and signals.
///
/// Called instances may add one margin, so that usually only the root instance has an incident.
/// Elements that are already active can still compute values, until there is a second margin.
public final class MemoryLimit {
  /// A margin is the limit divided by this number.
  private static final int MARGINS = 16;

  /// A result of this size weighs no more than the element that it lets end.
  private static final int SMALL_RESULT_BYTES = Weight.ELEMENT / Weight.COPIES;

  private MemoryLimit() {}

  /// Stops a step that enters an element if its process instance is at the limit.
  ///
  /// @param scope in which the element is entered; `null` if it has ended
  /// @return whether the step must not run now. In that case, it has been stored
  public static boolean stops(Command step, @Nullable ElementInstance scope, Turn turn) {
    if (!turn.has(Feature.MEMORY_LIMIT)) return ElementLimit.stops(step, scope, turn);
    if (scope == null || !isLarge(scope, turn) || !scope.isActive() || scope.isInterrupted())
      return false;
    long key = scope.processInstanceKey();
    if (turn.state().elements().get(key).isTerminating()) return false;
    int margins = turn.state().elements().get(key).callerKey() == 0 ? 0 : 1;
    if (!isBeyond(margins, scope, turn)) return false;

    ElementInstance process = turn.state().elements().get(key);
    ElementAllowance known =
        process.allowance() == null ? ElementAllowance.NONE : process.allowance();
    if (!known.isExhausted()) turn.append(new AllowanceChanged(key, known.withExhausted(true)));
    long incidentKey = process.stoppedBy();
    if (turn.state().incidents().get(incidentKey) == null) {
      String message =
          "%s, and was stopped at '%s' of process '%s'. Its timer cycles wait, and it takes no non-interrupting message or signal. If it grows by mistake, for example because a reminder leads back into its task, cancel or migrate it. Otherwise complete some of its work or increase SKEP_MEMORY, and resolve the incident."
              .formatted(
                  describe(turn),
                  StepOwners.targetOf(step, scope).id(),
                  process.definition().bpmnProcessId());
      Incidents.raise(process, IncidentType.UNKNOWN, message, turn);
      incidentKey = turn.lastKey();
    }
    turn.append(new StepsStopped(key, incidentKey, List.of(step)));
    return true;
  }

  /// Raises an incident at an element if its instance has no room for values that it has computed.
  ///
  /// @param length of the values in bytes
  /// @return whether they may be set
  public static boolean admits(ElementInstance self, int length, Turn turn) {
    if (length <= SMALL_RESULT_BYTES || !turn.has(Feature.MEMORY_LIMIT)) return true;
    if (!isLarge(self, turn) || !isBeyond(2, self, turn)) return true;
    String message =
        describe(turn) + ". Cancel it, or increase SKEP_MEMORY and resolve the incident.";
    Incidents.raise(self, IncidentType.MESSAGE_SIZE_EXCEEDED, message, turn);
    return false;
  }

  private static String describe(Turn turn) {
    return "Expected the root process instance, with all that it has called, to fit into %d MB of memory, but it needs more"
        .formatted(turn.limits().weightBytes() >> 20);
  }

  /// A smaller tree stores no [ElementAllowance], and its root instance need not be loaded.
  private static boolean isLarge(ElementInstance at, Turn turn) {
    return turn.state().elements().weights().ofTree(at.owner()) >= turn.limits().weightBytes() / 2;
  }

  /// Compares a tree with the allowance of its root instance. A tree may add a margin to a size
  /// that it has reached without this limit: in an earlier release, before an import, or under a
  /// leader with a larger heap.
  private static boolean isBeyond(int margins, ElementInstance at, Turn turn) {
    InstanceWeights weights = turn.state().elements().weights();
    long bytes = weights.ofTree(at.owner());
    long limit = turn.limits().weightBytes();
    ElementInstance root = turn.state().elements().get(weights.rootKeyOf(at.owner()));
    ElementAllowance allowance =
        root.allowance() == null ? ElementAllowance.NONE : root.allowance();
    if (allowance.limitBytes() != limit) {
      allowance = allowance.withBytes(limit, Math.max(limit, bytes + limit / MARGINS));
      turn.append(new AllowanceChanged(root.key(), allowance));
    }
    return bytes >= allowance.allowedBytes() + margins * (limit / MARGINS);
  }

  /// Restarts the timer cycles of an instance whose stopped steps an ended incident has kept. The
  /// limit stays the same, so the steps stop again unless there is room.
  ///
  /// @param holder the element instance that had the incident
  public static void release(ElementInstance holder, long incidentKey, Turn turn) {
    if (!turn.has(Feature.MEMORY_LIMIT)) ElementLimit.renew(holder, incidentKey, turn);
    else if (holder.isAtElementLimit()
        && holder.stoppedBy() == incidentKey
        && !holder.isTerminating())
      turn.append(new AllowanceChanged(holder.key(), holder.allowance().withExhausted(false)));
  }
}
