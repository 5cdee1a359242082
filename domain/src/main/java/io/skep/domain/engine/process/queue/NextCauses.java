package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.CauseTaken;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.timer.QueuedTimers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Hands out the causes that [Delays] has queued in a root instance, one at a time.
public final class NextCauses {
  private static final int MAX_UPKEEP = 100;

  private NextCauses() {}

  /// Takes the next steps of an instance that has its turn: the rest of its current cause, or else
  /// the next cause. Returns none if they still have to wait.
  public static List<Command> take(long processInstanceKey, Turn turn) {
    CauseGate gate = turn.gate();
    ElementInstanceTable elements = turn.state().elements();
    FormerQueues.adopt(elements.get(processInstanceKey), turn);
    if (elements.get(processInstanceKey).delay() == null) return List.of();
    boolean hasBegun = elements.get(processInstanceKey).queuedSteps() != null;
    if (!hasBegun) queueTimersNotTriggeredYet(elements.get(processInstanceKey), turn);

    ElementInstance root = elements.get(processInstanceKey);
    Delay delay = requireNonNull(root.delay());
    QueuedCause next =
        hasBegun
            ? new QueuedCause(delay.current(), root.queuedSteps().commands(), 0)
            : nextCause(root, turn);
    if (next == null) {
      endCause(root, turn);
      return List.of();
    }
    if (isStillStopped(next.steps().getFirst(), root, turn))
      return hasBegun ? takeEarly(elements.get(root.key()), turn) : List.of();

    if (hasBegun) turn.append(new StepsDequeued(root.key()));
    else
      for (int i = queuedAt(next.moment(), root); i > 0; i--)
        turn.append(new CauseTaken(root.key()));
    delay = (hasBegun ? delay : delay.at(next.moment())).waitingFor(Delay.Status.READY, 0);
    Delays.change(root.key(), delay, turn);
    gate.run(root, delay.current());
    turn.readAsBefore(delay.overwritten());
    return next.steps();
  }

  /// Takes the next cause of an instance that a hold has stopped, if it belongs to one of its
  /// [EarlyIterations]. Steps of [upkeep][QueuedSteps#isUpkeep] are taken together.
  private static List<Command> takeEarly(ElementInstance root, Turn turn) {
    List<QueuedCause> later = root.laterCauses().all();
    if (later.isEmpty() || requireNonNull(root.delay()).status() != Delay.Status.RESTRAINED)
      return List.of();
    var iterations = new EarlyIterations(root, turn);
    var steps = new ArrayList<Command>();
    for (QueuedCause cause : later) {
      boolean isUpkeep = QueuedSteps.isUpkeep(cause.steps().getFirst());
      if (!steps.isEmpty() && (!isUpkeep || steps.size() == MAX_UPKEEP)) break;
      if (!mayRunEarly(cause.steps().getFirst(), iterations, turn)) break;
      steps.addAll(cause.steps());
      turn.append(new CauseTaken(root.key()));
      if (!isUpkeep) break;
    }
    if (!steps.isEmpty()) turn.gate().runEarly(root, later.getFirst().moment(), iterations);
    return List.copyOf(steps);
  }

  private static boolean mayRunEarly(Command step, EarlyIterations iterations, Turn turn) {
    ElementInstance at = QueuedSteps.elementOf(step, turn);
    if (at == null) return QueuedSteps.isUpkeep(step);
    return iterations.allows(step, at) && turn.gate().delayOf(step, at) == null;
  }

  /// The timers that have become due in safe mode are triggered after it, like those of a busy
  /// partition. A later cause must not overtake them meanwhile.
  private static void queueTimersNotTriggeredYet(ElementInstance root, Turn turn) {
    if (turn.state().due().nextAtMs() > turn.nowMs()) return;
    for (long key : CalledInstances.of(root, Delays.MAX_SEARCHED_ELEMENTS, turn)) {
      ElementInstance process = turn.state().elements().get(key);
      if (process.owner().elements() <= Delays.MAX_SEARCHED_ELEMENTS)
        QueuedTimers.queueAll(QueuedTimers.overdue(process, turn.lastKey(), turn), turn);
    }
  }

  private static boolean isStillStopped(Command step, ElementInstance root, Turn turn) {
    ElementInstance at = QueuedSteps.elementOf(step, turn);
    if (at == null || root.state() == ElementState.TERMINATING) return false;
    Delay.Status status = turn.gate().delayOf(step, at);
    if (status == null || turn.gate().showsToken(step, at)) return false;
    long definitionKey = at.processInstanceKey() == root.key() ? 0 : at.definition().key();
    Delays.change(root.key(), requireNonNull(root.delay()).waitingFor(status, definitionKey), turn);
    return true;
  }

  /// The earliest cause that may begin. A signal or a message is one cause for all its receivers:
  /// first those that were waiting, and then those that the delay has kept from waiting.
  private static @Nullable QueuedCause nextCause(ElementInstance root, Turn turn) {
    if (awaitsReports(root)) return null;
    List<QueuedCause> later = root.laterCauses().all();
    QueuedCause signal = KeptSignals.nextFor(root, turn.state());
    if (later.isEmpty() || (signal != null && later.getFirst().moment().isAfter(signal.moment())))
      return signal;
    QueuedCause first = later.getFirst();
    var steps = new ArrayList<Command>();
    for (QueuedCause each : later.subList(0, queuedAt(first.moment(), root)))
      steps.addAll(each.steps());
    if (signal != null && signal.moment().equals(first.moment())) steps.addAll(signal.steps());
    return first.with(steps);
  }

  /// How many of the first queued causes are the cause of a moment.
  private static int queuedAt(Moment moment, ElementInstance root) {
    List<QueuedCause> later = root.laterCauses().all();
    if (later.isEmpty() || !later.getFirst().moment().equals(moment)) return 0;
    int count = 1;
    long eventKey = eventOf(later.getFirst(), root);
    while (eventKey != 0 && count < later.size() && eventOf(later.get(count), root) == eventKey)
      count++;
    return count;
  }

  /// The key of the signal or message that a cause brings to one of its receivers, else 0. Another
  /// partition delivers a message to each receiver in a turn of its own.
  private static long eventOf(QueuedCause cause, ElementInstance root) {
    if (cause.steps().getFirst() instanceof TakeQueuedMessage(_, long key))
      return Routing.ofKey(key) == Routing.ofKey(root.key()) ? key : 0;
    return cause.steps().getFirst() instanceof ReceiveQueuedSignal step
        ? step.signal().signalKey()
        : 0;
  }

  private static boolean awaitsReports(ElementInstance root) {
    Delay delay = requireNonNull(root.delay());
    if (delay.pendingReports() == 0 || root.state() == ElementState.TERMINATING) return false;
    // A message reaches all its receivers before the home can answer one of them.
    return root.laterCauses().isEmpty()
        || root.laterCauses().all().getFirst().moment().atMs() != delay.current().atMs()
        || !(root.laterCauses().all().getFirst().steps().getFirst() instanceof TakeQueuedMessage);
  }

  /// Whether a further cause waits in an element's root instance.
  public static boolean hasLaterCause(ElementInstance at, Turn turn) {
    ElementInstance root = Delays.rootOf(at, turn);
    return root.delay() != null
        && (KeptSignals.nextFor(root, turn.state()) != null
            || root.laterCauses().all().stream().anyMatch(cause -> !isOnlyTimeOrUpkeep(cause)));
  }

  private static boolean isOnlyTimeOrUpkeep(QueuedCause cause) {
    Command step = cause.steps().getFirst();
    return QueuedSteps.isUpkeep(step)
        || (step instanceof TriggerQueuedTimer(_, boolean isManual, _) && !isManual);
  }

  /// The turn has no step of a root instance left.
  static void endCause(ElementInstance root, Turn turn) {
    Delay delay = root.delay();
    if (delay == null) return;
    if (root.queuedSteps() == null && awaitsReports(root))
      Delays.change(root.key(), delay.waitingFor(Delay.Status.AWAITING_REPORTS, 0), turn);
    else if (root.queuedSteps() == null
        && root.laterCauses().isEmpty()
        && KeptSignals.nextFor(root, turn.state()) == null) Delays.change(root.key(), null, turn);
    else Delays.change(root.key(), delay.waitingFor(Delay.Status.READY, 0), turn);
  }
}
