package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementEvent.CauseQueued;
import io.skep.domain.engine.process.element.ElementEvent.CauseTaken;
import io.skep.domain.engine.process.element.ElementEvent.CausesReplaced;
import io.skep.domain.engine.process.element.ElementEvent.DelayChanged;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.limits.Runaways;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import io.skep.domain.engine.process.queue.DelayCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.timer.QueuedTimers;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queues the causes of root instances, and hands them out one at a time, so that a delay changes
/// neither a path nor a value.
///
/// Steps are queued by the [CauseGate]. A decider that changes an instance without a step asks
/// [#isBehind] first, and then leaves the change to a step.
public final class Delays {
  /// How much of a call hierarchy is searched for due timers before each cause. A suspended
  /// instance that gets the cause, or has called its receiver, is searched whatever its size.
  private static final int MAX_SEARCHED_ELEMENTS = 1_000;

  private Delays() {}

  /// Whether something that arrives for an element instance must wait for earlier causes.
  public static boolean isBehind(ElementInstance at, Turn turn) {
    CauseGate gate = turn.gateIfNeeded();
    return gate != null && gate.isBehind(at);
  }

  /// The root instance of the call hierarchy that an element instance belongs to.
  public static ElementInstance rootOf(ElementInstance at, Turn turn) {
    return turn.gate().rootOf(at);
  }

  /// Whether this turn runs a delayed cause of an element's root instance.
  public static boolean isLate(ElementInstance at, Turn turn) {
    return turn.lateMoment() != null && turn.gate().isRunning(rootOf(at, turn));
  }

  /// Whether an operator or a short heap has stopped an element's root instance.
  public static boolean isStopped(ElementInstance at, Turn turn) {
    Delay delay = turn.gateIfNeeded() == null ? null : rootOf(at, turn).delay();
    return delay != null && delay.isStopped();
  }

  /// Refuses a request that cannot be queued, if its instance has earlier causes. The gateway
  /// repeats it, unless these may wait for long.
  ///
  /// @param action follows "Expected to"
  /// @return whether the command has been answered
  public static boolean refuses(ElementInstance at, String action, Turn turn) {
    if (!isBehind(at, turn)) return false;
    if (!isStopped(at, turn) && turn.sender().batchKey() == 0) {
      turn.answer(new Answer.Redirected(turn.state().partitionId()));
      return true;
    }
    turn.reject(
        new Rejection(
            Rejection.Reason.INVALID_STATE,
            "Expected to %s, but earlier steps of process instance '%d' wait for a pause, hold or suspension to end: try again afterward"
                .formatted(action, at.processInstanceKey()),
            ProblemCode.PROCESS_PAUSED));
    return true;
  }

  /// Refuses a client's command if the causes of its instance have reached their limit.
  ///
  /// @return whether the command has been answered
  public static boolean refusesForSize(Command command, Turn turn) {
    CauseGate gate = turn.gateIfNeeded();
    if (gate == null || turn.isContinuing()) return false;
    long bytes = command.rules().heapBytes(command);
    long key =
        command instanceof SetVariables set
            ? set.elementInstanceKey()
            : command.rules().activeElement(command, turn);
    ElementInstance at = key <= 0 ? null : turn.sender().visible(turn.state().elements().get(key));
    if (at == null) return false;
    gate.countRequest(bytes);
    return bytes > 0 && isFull(at, turn) && refuses(at, "queue further variables", turn);
  }

  /// Whether the requests that wait in an element's root instance take all the room for them.
  public static boolean isFull(ElementInstance at, Turn turn) {
    return rootOf(at, turn).laterCauses().bytes() >= turn.limits().instanceBytes();
  }

  /// The moment of a cause that arrives now. It is behind all others, even if the clock was set
  /// back.
  public static Moment arrival(ElementInstance at, Turn turn) {
    CauseQueue later = rootOf(at, turn).laterCauses();
    Moment now = Moment.now(turn);
    return later.isEmpty() ? now : now.notBefore(later.all().getLast().moment());
  }

  /// Queues a cause of one step.
  public static void queue(ElementInstance at, Moment moment, Command step, Turn turn) {
    queue(at, new QueuedCause(moment, List.of(step), 0), turn);
  }

  /// Queues a cause in the root instance of an element instance.
  public static void queue(ElementInstance at, QueuedCause cause, Turn turn) {
    int depth = 0;
    for (Command step : cause.steps()) {
      ElementInstance own = QueuedSteps.elementOf(step, turn);
      depth = Math.max(depth, CalledInstances.depthOf(step, own == null ? at : own, turn));
    }
    queue(rootOf(at, turn), cause, depth, turn);
  }

  static void queue(ElementInstance root, QueuedCause cause, int callDepth, Turn turn) {
    Delay delay = root.delay();
    if (delay == null)
      delay = Delay.since(cause.moment().equals(Moment.FIRST) ? Moment.now(turn) : cause.moment());
    long definitionKey =
        delay.definitionKey() == 0 ? root.definition().key() : delay.definitionKey();
    // A hold leaves a margin for an instance in which causes wait.
    if (delay.status() == Delay.Status.RESTRAINED
        && !Restraints.isPaused(turn.state().loads().of(definitionKey).name(), turn.state()))
      delay = delay.waitingFor(Delay.Status.READY, delay.definitionKey());
    change(root.key(), delay.reaching(callDepth), turn);
    turn.append(new CauseQueued(root.key(), cause));
  }

  static void change(long rootKey, @Nullable Delay delay, Turn turn) {
    if (!Objects.equals(delay, turn.state().elements().get(rootKey).delay()))
      turn.append(new DelayChanged(rootKey, delay));
  }

  /// Has the next step of an element's root instance tried again, because it or its obstacle has
  /// changed.
  public static void wake(ElementInstance at, Turn turn) {
    if (turn.gateIfNeeded() == null) return;
    ElementInstance root = rootOf(at, turn);
    if (root.delay() != null)
      change(root.key(), root.delay().waitingFor(Delay.Status.READY, 0), turn);
  }

  /// Changes the number of reports that a root instance waits for.
  public static void awaitReports(ElementInstance root, int reports, Turn turn) {
    Delay delay = root.delay();
    if (delay == null) return;
    delay = delay.awaiting(Math.max(0, reports));
    if (delay.status() == Delay.Status.AWAITING_REPORTS && reports <= 0)
      delay = delay.waitingFor(Delay.Status.READY, 0);
    change(root.key(), delay, turn);
  }

  /// Queues what has happened to an instance and its callers, but is not among their causes yet.
  static void queueEarlierCauses(ElementInstance at, Turn turn) {
    ElementInstanceTable elements = turn.state().elements();
    var keys = new LinkedHashSet<Long>();
    for (long key = at.processInstanceKey(); key != 0; ) {
      FormerQueues.adopt(elements.get(key), turn);
      keys.add(key);
      long callerKey = elements.get(key).callerKey();
      key = callerKey == 0 ? 0 : elements.get(callerKey).processInstanceKey();
    }
    boolean isSafeMode = Holds.of(turn.state()).isSafeMode();
    if (!isSafeMode && elements.suspended().isEmpty()) return;
    keys.addAll(CalledInstances.of(elements.get(keys.getLast()), MAX_SEARCHED_ELEMENTS, turn));
    for (long key : keys)
      if (isSafeMode || elements.suspended().has(key))
        QueuedTimers.queueOverdue(elements.get(key), turn);
  }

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
    if (isStillStopped(next.steps().getFirst(), root, turn)) return List.of();

    if (hasBegun) turn.append(new StepsDequeued(root.key()));
    else
      for (int i = queuedAt(next.moment(), root); i > 0; i--)
        turn.append(new CauseTaken(root.key()));
    delay = delay.at(next.moment()).waitingFor(Delay.Status.READY, 0);
    change(root.key(), delay, turn);
    gate.run(root, delay.current());
    return next.steps();
  }

  /// The timers that have become due in safe mode are triggered after it, like those of a busy
  /// partition. A later cause must not overtake them meanwhile.
  private static void queueTimersNotTriggeredYet(ElementInstance root, Turn turn) {
    if (turn.state().due().nextAtMs() > turn.nowMs()) return;
    for (long key : CalledInstances.of(root, MAX_SEARCHED_ELEMENTS, turn)) {
      ElementInstance process = turn.state().elements().get(key);
      if (process.owner().elements() <= MAX_SEARCHED_ELEMENTS)
        QueuedTimers.queueOverdue(process, turn);
    }
  }

  private static boolean isStillStopped(Command step, ElementInstance root, Turn turn) {
    ElementInstance at = QueuedSteps.elementOf(step, turn);
    if (at == null || root.state() == ElementState.TERMINATING) return false;
    Delay.Status status = turn.gate().delayOf(step, at);
    if (status == null || turn.gate().showsToken(step, at)) return false;
    long definitionKey = at.processInstanceKey() == root.key() ? 0 : at.definition().key();
    change(root.key(), requireNonNull(root.delay()).waitingFor(status, definitionKey), turn);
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
    return requireNonNull(root.delay()).pendingReports() > 0
        && root.state() != ElementState.TERMINATING;
  }

  /// Whether a further cause waits in an element's root instance.
  public static boolean hasLaterCause(ElementInstance at, Turn turn) {
    ElementInstance root = rootOf(at, turn);
    return root.delay() != null
        && (KeptSignals.nextFor(root, turn.state()) != null
            || root.laterCauses().all().stream().anyMatch(cause -> !isOnlyTimeOrOffer(cause)));
  }

  private static boolean isOnlyTimeOrOffer(QueuedCause cause) {
    Command step = cause.steps().getFirst();
    return step instanceof OfferJob
        || step instanceof TriggerQueuedTimer(_, boolean isManual) && !isManual;
  }

  /// The turn has no step of a root instance left.
  static void endCause(ElementInstance root, Turn turn) {
    Delay delay = root.delay();
    if (delay == null) return;
    if (root.queuedSteps() == null && awaitsReports(root))
      change(root.key(), delay.waitingFor(Delay.Status.AWAITING_REPORTS, 0), turn);
    else if (root.queuedSteps() == null
        && root.laterCauses().isEmpty()
        && KeptSignals.nextFor(root, turn.state()) == null) change(root.key(), null, turn);
    else change(root.key(), delay.waitingFor(Delay.Status.READY, 0), turn);
  }

  /// Lets a modification run ahead of the waiting steps if it ends an element that has one. Such a
  /// token is where it is only because of the delay.
  ///
  /// @param ending the keys of the element instances that it terminates
  /// @return whether the modification runs now
  public static boolean allowsRepair(ElementInstance process, Set<Long> ending, Turn turn) {
    ElementInstance root = rootOf(process, turn);
    if (root.queuedSteps() == null) return false;
    for (Command step : root.queuedSteps().commands()) {
      if (!movesToken(step)) continue;
      ElementInstance at = QueuedSteps.elementOf(step, turn);
      while (at != null && !ending.contains(at.key()))
        at = turn.state().elements().get(at.aroundKey());
      if (at == null) continue;
      turn.gate().run(root, null);
      return true;
    }
    return false;
  }

  private static boolean movesToken(Command step) {
    return step instanceof BeginElement
        || step instanceof CompleteElement
        || step instanceof ElementStep.Entering
        || step instanceof ContinueLoop;
  }

  /// The one of some element instances whose result waits as a later cause; 0 if there is none.
  public static long withResult(ElementInstance process, Set<Long> keys, Turn turn) {
    for (QueuedCause cause : rootOf(process, turn).laterCauses().all())
      if (cause.steps().getFirst() instanceof CompleteElement(long key, _) && keys.contains(key))
        return key;
    return 0;
  }

  /// Ends the delay of a root instance that is canceled.
  ///
  /// @return the waiting steps that its termination, or a message's partition, may depend on
  static List<Command> abandon(ElementInstance root, Turn turn) {
    if (root.delay() == null) return List.of();
    var steps = new ArrayList<Command>();
    if (root.queuedSteps() != null) {
      steps.addAll(root.queuedSteps().commands());
      turn.append(new StepsDequeued(root.key()));
    }
    CauseQueue later = turn.state().elements().get(root.key()).laterCauses();
    for (QueuedCause cause : later.all()) steps.addAll(cause.steps());
    if (!later.isEmpty()) turn.append(new CausesReplaced(root.key(), List.of()));
    turn.append(new DelayChanged(root.key(), null));
    steps.removeIf(
        step ->
            Runaways.canWait(step) || step instanceof BeginElement || step.kind().isOfClients());
    return steps;
  }

  /// Leaves the message steps among the causes of an instance that has ended to the backlog.
  public static void release(CauseQueue ofEnded, Turn turn) {
    List<Command> steps =
        ofEnded.all().stream()
            .flatMap(cause -> cause.steps().stream())
            .filter(step -> step instanceof MessageCommand || step instanceof CorrelationCommand)
            .toList();
    if (!steps.isEmpty()) turn.append(new FollowUpsLeft(-1, steps));
  }
}
