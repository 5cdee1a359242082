package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementEvent.EffortCounted;
import io.skep.domain.engine.process.element.ElementEvent.StepsReleased;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stops process instances that loop without a wait state, or grow without bound. Such an instance
/// gets an incident and stores its pending steps. Resolving the incident resumes them with a fresh
/// budget.
///
/// The limits are not configurable, because all replicas have to agree. [HeapLimits] lowers the
/// growth limits on a small heap.
public final class Runaways {
  static final int MAX_STEPS = 1_000_000;

  /// How many element instances and tokens an instance may add without waiting.
  public static final int MAX_ELEMENTS = 150_000;

  /// Measuring takes time in proportion to the instance's size, so it happens only after this much
  /// growth.
  private static final int KEYS_UNMEASURED = 20_000;

  private static final int BYTES_UNMEASURED = 4 << 20;

  private Runaways() {}

  /// Whether a step only advances the instance, so that a termination does not depend on it.
  public static boolean canWait(Command step) {
    return step instanceof ActivateElement
        || step instanceof EnterEvent
        || step instanceof CompleteElement
        || step instanceof ContinueLoop
        || step instanceof CheckCondition;
  }

  /// Whether the usage may exceed a limit, so that the instance has to be measured.
  static boolean isToBeJudged(StepUsage effort, HeapLimits limits) {
    return effort.steps() > MAX_STEPS
        || effort.keys() > limits.scaled(KEYS_UNMEASURED)
        || effort.bytes() > limits.scaled(BYTES_UNMEASURED);
  }

  /// Stops an instance if it exceeds a limit.
  ///
  /// @param steps the instance's pending steps that can wait
  /// @return whether these steps must not run now
  static boolean stops(ElementInstance root, StepUsage effort, List<Command> steps, Turn turn) {
    // A canceled instance that grows faster than it is terminated would never end.
    boolean isCancelled = root.state() == ElementState.TERMINATING;
    long incidentKey = root.stoppedBy();
    if (!isCancelled && incidentKey == 0) {
      InstanceSize extent = InstanceSize.of(root.key(), steps, turn);
      String excess = excess(effort, extent, turn.limits());
      if (excess == null || steps.isEmpty()) {
        turn.append(
            new EffortCounted(root.key(), excess == null ? effort.measured(extent) : effort));
        return false;
      }
      Incidents.raise(root, IncidentType.UNKNOWN, describe(excess, steps.getLast(), turn), turn);
      incidentKey = turn.lastKey();
    }
    turn.append(new EffortCounted(root.key(), null));
    if (!isCancelled) turn.append(new StepsStopped(root.key(), incidentKey, steps));
    return true;
  }

  /// @return a phrase that describes the exceeded limit, or `null` if there is none
  private static @Nullable String excess(StepUsage effort, InstanceSize extent, HeapLimits limits) {
    if (effort.steps() > MAX_STEPS) return "taken more than %d steps".formatted(MAX_STEPS);
    if (effort.first() == null) return null;
    int elements = limits.scaled(MAX_ELEMENTS);
    if (extent.elements() - effort.first().elements() > elements)
      return "grown by more than %d element instances and tokens".formatted(elements);
    if (extent.bytes() - effort.first().bytes() > (long) limits.workMegabytes() << 20)
      return "grown by more than %d MB of variables".formatted(limits.workMegabytes());
    return null;
  }

  private static String describe(String excess, Command step, Turn turn) {
    ElementInstance at = turn.state().elements().get(StepOwners.elementOf(step, turn));
    Element element = StepOwners.targetOf(step, at);
    return "Expected the process instance to wait or to end, but it has %s without waiting, and was stopped at '%s' of process '%s'. If a loop or a call there has no end, cancel the instance or set the variables that end it. Resolve the incident to let it do as much again.%s"
        .formatted(
            excess,
            element.id(),
            at.definition().bpmnProcessId(),
            turn.limits().isSmall() ? " With more SKEP_MEMORY an instance may grow larger." : "");
  }

  /// Resumes the steps of a stopped instance if its incident has been resolved.
  ///
  /// @return whether the steps were resumed
  public static boolean release(ElementInstance root, Turn turn) {
    if (root.stoppedSteps() == null || turn.state().incidents().get(root.stoppedBy()) != null)
      return false;
    List<Command> steps = root.stoppedSteps().commands();
    turn.append(new StepsReleased(root.key()));
    for (Command step : steps)
      if (root.state() != ElementState.TERMINATING || !canWait(step)) turn.then(step);
    return true;
  }
}
