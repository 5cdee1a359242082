package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.limits.StepOwners;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Stores the steps that a turn postpones in their process instances, where they can be evicted and
/// can wait without delaying other processes.
///
/// The steps of called instances go to the root instance, so that they keep their order and count
/// toward its limits. Steps that belong to no instance, such as those of messages and signals, go
/// to the partition's backlog, which always runs.
public final class StepQueues {
  private StepQueues() {}

  /// Stores the choice of the leader. The engine runs [QueueCommand.TakeTurns] itself.
  public static void process(QueueCommand command, Turn turn) {
    Holds old = Holds.of(turn.state());
    long endedAtMs = old.safeModeEndedAtMs();
    Holds changed =
        switch (command) {
          case QueueCommand.HoldProcesses(var holds) ->
              new Holds(holds, old.isSafeMode(), endedAtMs);
          case QueueCommand.EnterSafeMode(long knownEndMs) ->
              endedAtMs > knownEndMs ? old : new Holds(old.processes(), true, endedAtMs);
          case QueueCommand.EndSafeMode _ ->
              new Holds(old.processes(), false, Math.max(endedAtMs + 1, turn.nowMs()));
          case QueueCommand.TakeTurns _ -> old;
        };
    if (!changed.equals(old)) turn.append(new SettingChanged<>(-1, Holds.SETTING, changed));
  }

  /// Postpones steps, and drops those whose element has ended.
  ///
  /// @param returned how many of the first steps came from the queue of `fromKey`, and go back
  public static void postpone(List<Command> steps, int returned, long fromKey, Turn turn) {
    if (returned > 0 && turn.state().elements().get(fromKey) != null)
      turn.append(new StepsQueued(fromKey, List.copyOf(steps.subList(0, returned)), false));
    var shared = new ArrayList<Command>();
    var byHolder = new LinkedHashMap<Long, List<Command>>();
    var holders = new HashMap<Long, Long>();
    for (Command step : steps.subList(returned, steps.size())) {
      ElementInstance at = elementOf(step, turn);
      if (at != null) {
        long holder = holderOf(at.processInstanceKey(), holders, turn.state());
        byHolder.computeIfAbsent(holder, _ -> new ArrayList<>()).add(step);
      } else if (!(step instanceof ElementStep)) shared.add(step);
    }
    byHolder.forEach((key, own) -> turn.append(new StepsQueued(key, own, false)));
    if (!shared.isEmpty()) turn.append(new FollowUpsLeft(-1, shared));
  }

  /// The element instance that a step belongs to, `null` if there is none.
  static @Nullable ElementInstance elementOf(Command step, Turn turn) {
    long key =
        step instanceof ContinueCatchUp(long processInstanceKey)
            ? processInstanceKey
            : StepOwners.elementOf(step, turn);
    return key == 0 ? null : turn.state().elements().get(key);
  }

  /// An instance keeps its own steps if some already wait there, unless its root instance is being
  /// canceled.
  private static long holderOf(long processInstanceKey, Map<Long, Long> known, State state) {
    return known.computeIfAbsent(
        processInstanceKey,
        key -> {
          ElementInstance own = state.elements().get(key);
          ElementInstance root = rootOf(own, state.elements());
          return own.queuedSteps() == null || root.state() == ElementState.TERMINATING
              ? root.key()
              : key;
        });
  }

  private static ElementInstance rootOf(ElementInstance process, ElementInstanceTable elements) {
    ElementInstance at = process;
    while (at.callerKey() != 0)
      at = elements.get(elements.get(at.callerKey()).processInstanceKey());
    return at;
  }

  /// The key of the instance whose queue may have steps of a process instance, 0 if there is none.
  public static long pendingIn(ElementInstance process, Turn turn) {
    ElementInstanceTable elements = turn.state().elements();
    if (elements.queued().isEmpty()) return 0;
    if (process.queuedSteps() != null) return process.key();
    ElementInstance root = rootOf(process, elements);
    if (root.queuedSteps() == null) return 0;
    for (Command step : root.queuedSteps().commands()) {
      ElementInstance at = step instanceof ElementStep ? elementOf(step, turn) : null;
      while (at != null && at.processInstanceKey() != process.key())
        at = elements.get(at.aroundKey());
      if (at != null) return root.key();
    }
    return 0;
  }

  /// Whether any queued step may run.
  public static boolean hasRunnable(State state) {
    QueuedInstances queued = state.elements().queued();
    if (queued.isEmpty()) return false;
    if (queued.oldest(QueuedInstances.CANCELED) != 0) return true;
    return queued.definitions().stream().anyMatch(key -> next(key, state) != 0);
  }

  /// The key of the instance of a definition whose steps run next, 0 if none may run. Steps that
  /// were postponed for the length of a turn still pass the [StepGate] under a hold or a pause,
  /// because they may end elements or belong to a called process.
  public static long next(long definitionKey, State state) {
    QueuedInstances queued = state.elements().queued();
    if (!Restraints.isBlocked(state.loads().of(definitionKey), state))
      return queued.oldest(definitionKey);
    return Holds.of(state).isSafeMode() ? 0 : queued.oldestUnrestrained(definitionKey);
  }

  /// Whether a process instance has queued steps that wait only for their turn.
  public static boolean mayRun(ElementInstance process, State state) {
    if (process.queuedSteps() == null) return false;
    if (process.delay() != null) return hasCauses(process, state);
    return process.state() == ElementState.TERMINATING
        || !Restraints.isBlocked(state.loads().of(process.definition().key()), state)
        || !(process.isQueueRestrained() || Holds.of(state).isSafeMode());
  }

  /// Whether a root instance has causes that wait only for their turn, or for other partitions.
  private static boolean hasCauses(ElementInstance root, State state) {
    Delay delay = root.delay();
    if (delay == null) return false;
    if (root.state() == ElementState.TERMINATING) return true;
    ProcessLoad load =
        state
            .loads()
            .of(delay.definitionKey() == 0 ? root.definition().key() : delay.definitionKey());
    return switch (delay.status()) {
      case READY, AWAITING_REPORTS -> !Holds.of(state).isSafeMode();
      case RESTRAINED -> !Restraints.isBlocked(load, state);
      case SUSPENDED -> false;
    };
  }

  /// Whether the queue of a process instance has variables with which an element completes.
  ///
  /// @param upToKey later elements do not count, so that a loop cannot keep this true
  public static boolean hasResult(long processInstanceKey, long upToKey, State state) {
    ElementInstance process = state.elements().get(processInstanceKey);
    if (process == null || process.queuedSteps() == null) return false;
    for (Command step : process.queuedSteps().commands())
      if (step instanceof CompleteElement(long key, var variables)
          && key <= upToKey
          && !variables.isEmpty()) return true;
    return false;
  }

  /// The keys of an element's process instance, and of the instances called within the element, if
  /// their steps [may run][#mayRun].
  public static List<Long> runnableAt(long elementInstanceKey, State state) {
    ElementInstanceTable elements = state.elements();
    if (elements.queued().isEmpty()) return List.of();
    var keys = new ArrayList<Long>();
    ElementInstance element = elements.get(elementInstanceKey);
    if (element.scopeKey() != 0 && mayRun(elements.get(element.processInstanceKey()), state))
      keys.add(element.processInstanceKey());
    var left = new ArrayDeque<>(List.of(element));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      if (mayRun(at, state) || hasCauses(at, state)) keys.add(at.key());
      if (at.calledKey() != 0) left.add(elements.get(at.calledKey()));
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(elements.get(key));
    }
    return Collections.unmodifiableList(keys);
  }
}
