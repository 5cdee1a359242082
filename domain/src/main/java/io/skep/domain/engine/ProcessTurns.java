package io.skep.domain.engine;

import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Due;
import io.skep.domain.engine.kernel.due.DueIndex.TimerKind;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.ProcessLoad;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueuedInstances;
import io.skep.domain.engine.process.queue.Restraints;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.timer.EarlierTimers;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.Timer;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives the processes their turns for postponed steps and due timers. The leader names the busy
/// processes, which get what all others leave of one command's allowance.
@NullMarked
final class ProcessTurns {
  private final State state;
  private final Turn turn;
  private final TurnRunner runner;
  private final BackgroundWork background;

  private int turnsLeft;
  private long lastPosition;

  ProcessTurns(Turn turn, TurnRunner runner, BackgroundWork background) {
    this.state = turn.state();
    this.turn = turn;
    this.runner = runner;
    this.background = background;
  }

  /// Runs the backlog, the steps of cancellations, and the queues of processes. Each of the three
  /// has its own allowance, so none can starve another.
  ///
  /// @param busy the busiest last
  void continueSteps(List<ProcessName> busy, long seed) {
    state.loads().renewBudgets();
    if (!state.backlog().isEmpty()) runner.continueBacklog(seed);
    QueuedInstances queued = state.elements().queued();
    beginAllowance();
    for (long key; isAllowed() && (key = queued.oldest(QueuedInstances.CANCELED)) != 0; )
      continueInstance(key, seed);

    beginAllowance();
    List<Long> definitions = queued.definitions();
    definitions.sort(Comparator.comparingInt(key -> busy.indexOf(loadOf(key).name())));
    for (long definition : definitions)
      for (long key; isAllowed() && (key = nextOf(definition)) != 0; ) continueInstance(key, seed);
  }

  /// Runs the causes that a suspension has kept, so that the client who has ended it sees their
  /// effects.
  void continueResumed(long processInstanceKey, long seed) {
    ElementInstance resumed = state.elements().get(processInstanceKey);
    if (resumed == null) return;
    long rootKey = Instances.rootOf(resumed, turn);
    beginAllowance();
    while (isAllowed() && isReady(state.elements().get(rootKey))) continueInstance(rootKey, seed);
  }

  private boolean isReady(@Nullable ElementInstance root) {
    return root != null
        && root.delay() != null
        && root.delay().status() == Delay.Status.READY
        && !state.loads().hasExhausted()
        && !Holds.of(state).isSafeMode();
  }

  /// The oldest instance runs until it waits, so that it can be evicted before the next one grows.
  private void continueInstance(long key, long seed) {
    turnsLeft--;
    if (!runner.continueQueue(key, seed ^ runner.position())) turnsLeft = 0;
  }

  private long nextOf(long definitionKey) {
    return loadOf(definitionKey).isExhausted() ? 0 : StepQueues.next(definitionKey, state);
  }

  /// Runs what is due in the order of its time, except that the timers of busy processes come last.
  ///
  /// @param busy the busiest last
  void triggerDue(List<ProcessName> busy, long seed) {
    long nowMs = state.clock().at(runner.nowMs());
    state.loads().renewBudgets();
    beginAllowance();
    for (int rank = -1; rank < busy.size() && isAllowed(); rank++) {
      int wanted = rank;
      DueIndex.Selection timers =
          (definition, kind) ->
              busy.indexOf(loadOf(definition).name()) == wanted && mayFire(definition, kind);
      for (Due due : state.due().dueAt(nowMs, turnsLeft, rank < 0, timers)) {
        if (!isAllowed()) break;
        boolean isOutOfOrder = !busy.isEmpty() || state.loads().hasExhausted();
        if (due.kind() == DueIndex.Kind.TIMER && (isOutOfOrder || Restraints.exist(state)))
          fireAfterEarlier(due, seed);
        else fire(due, seed);
      }
    }
  }

  private void fireAfterEarlier(Due due, long seed) {
    for (Due earlier : EarlierTimers.of(due, turn)) {
      // A pause or a hold of another process must not stop this one.
      Timer timer = state.timers().get(earlier.key());
      if (timer == null || !Restraints.allowsTimer(definitionOf(timer), kindOf(timer), state))
        continue;
      if (!isAllowed() || !fire(earlier, seed)) return;
    }
    fire(due, seed);
  }

  /// @return `false` if the item has to wait for a later command
  private boolean fire(Due due, long seed) {
    if (due.kind() == DueIndex.Kind.TIMER) {
      Timer timer = state.timers().get(due.key());
      if (timer == null) return true;
      if (!mayFire(definitionOf(timer), kindOf(timer))) return false;
      if (!turn.has(Feature.WHOLE_CAUSES) && !continueStepsAt(timer, seed)) return false;
      if (!state.due().hasTimer(due.atMs(), due.key())) return true;
    } else if (due.kind() == DueIndex.Kind.START) {
      StartTimer timer = state.startTimers().get(due.key());
      if (timer != null && !mayFire(timer.definition().key(), TimerKind.START)) return false;
    }
    turnsLeft--;
    background.trigger(due, seed);
    return true;
  }

  /// A timer must not interrupt work whose completion only waits for its turn.
  ///
  /// @return `false` if such steps have to wait for a later command
  private boolean continueStepsAt(Timer timer, long seed) {
    for (long key : StepQueues.runnableAt(timer.elementInstanceKey(), state)) {
      ElementInstance process = state.elements().get(key);
      if (process == null || !StepQueues.mayRun(process, state)) continue;
      if (!isAllowed() || loadOf(process.definition().key()).isExhausted()) return false;
      long lastKeyBefore = state.lastKey();
      if (!runner.continueQueue(key, seed ^ runner.position())
          && StepQueues.hasResult(key, lastKeyBefore, state)) return false;
    }
    return true;
  }

  private static long definitionOf(Timer timer) {
    return timer.place().definition().key();
  }

  private static TimerKind kindOf(Timer timer) {
    return timer.repeats() ? TimerKind.CYCLE : TimerKind.SINGLE;
  }

  private boolean mayFire(long definitionKey, TimerKind kind) {
    return !loadOf(definitionKey).isExhausted()
        && Restraints.allowsTimer(definitionKey, kind, state);
  }

  private ProcessLoad loadOf(long definitionKey) {
    return state.loads().of(definitionKey);
  }

  private void beginAllowance() {
    turnsLeft = BackgroundWork.MAX_DUE;
    lastPosition = runner.position() + BackgroundWork.MAX_DUE_RECORDS;
  }

  private boolean isAllowed() {
    return turnsLeft > 0 && runner.position() < lastPosition;
  }
}
