package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.due.DueIndex.TimerKind;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Container;

/// Decides which work of a process has to wait because of a pause or a [Hold].
public final class Restraints {
  private Restraints() {}

  /// Whether any process is paused or held, which is rare.
  public static boolean exist(State state) {
    Holds holds = Holds.of(state);
    return holds.isSafeMode() || !holds.processes().isEmpty() || !Pauses.of(state).isEmpty();
  }

  /// Whether no instance of a process may advance, and none of its timers may fire.
  public static boolean isPaused(ProcessName process, State state) {
    return Holds.of(state).isSafeMode() || Pauses.of(state).has(process);
  }

  /// Whether a process may not enter elements, because it is paused or at the limit of its hold.
  static boolean isBlocked(ProcessLoad load, State state) {
    Hold hold = Holds.of(state).find(load.name());
    return (hold != null && hold.isReachedBy(load)) || isPaused(load.name(), state);
  }

  /// Whether a held process may enter an element of a scope, although it is at its limit. The
  /// boundary events of a sub-process count as [waits][ProcessLoad#waits]. If such sub-processes
  /// stayed empty, they could fill the limit and end only by those events.
  static boolean allowsFirstElement(ElementInstance scope, ProcessLoad load, State state) {
    if (scope.hasChildren() || !(scope.element() instanceof Container)) return false;
    Hold hold = Holds.of(state).find(load.name());
    if (hold == null || hold.isDoubledBy(load) || isPaused(load.name(), state)) return false;
    for (var at = scope; at.scopeKey() != 0; at = state.elements().get(at.scopeKey()))
      if (at.partCount() > 0) return true;
    return false;
  }

  /// Whether a due timer of a version is triggered. A timer that fires once does so under a hold,
  /// since the process may need it to shrink. During a pause, the timer of an instance only takes
  /// its place among the causes.
  public static boolean allowsTimer(long definitionKey, TimerKind kind, State state) {
    ProcessLoad load = state.loads().of(definitionKey);
    boolean isQueued =
        kind != TimerKind.START
            && Feature.WHOLE_CAUSES.isIn(state.logicVersion())
            && !Holds.of(state).isSafeMode();
    if (isPaused(load.name(), state) && !isQueued) return false;
    return kind == TimerKind.SINGLE || !isAtHold(definitionKey, state);
  }

  /// Whether safe mode stops the timers, or has left some that have not fired yet.
  static boolean hasTimersOfSafeMode(State state) {
    Holds holds = Holds.of(state);
    long endedAtMs = holds.safeModeEndedAtMs();
    return holds.isSafeMode()
        || (endedAtMs != 0
            && state.due().nextAtMs((key, kind) -> allowsTimer(key, kind, state)) < endedAtMs);
  }

  /// Whether the process of a version is at the limit of its hold.
  public static boolean isAtHold(long definitionKey, State state) {
    ProcessLoad load = state.loads().of(definitionKey);
    Hold hold = Holds.of(state).find(load.name());
    return hold != null && hold.isReachedBy(load);
  }
}
