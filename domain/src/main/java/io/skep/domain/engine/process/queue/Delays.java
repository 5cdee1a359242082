package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementEvent.CauseQueued;
import io.skep.domain.engine.process.element.ElementEvent.CausesReplaced;
import io.skep.domain.engine.process.element.ElementEvent.DelayChanged;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.limits.Runaways;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.timer.QueuedTimers;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queues the causes of root instances, so that a delay changes neither a path nor a value.
/// [NextCauses] hands them out.
///
/// Steps are queued by the [CauseGate]. A decider that changes an instance without a step asks
/// [#isBehind] first, and then leaves the change to a step.
public final class Delays {
  /// How much of a call hierarchy is searched for due timers before each cause. A suspended
  /// instance that gets the cause, or has called its receiver, is searched whatever its size.
  public static final int MAX_SEARCHED_ELEMENTS = 1_000;

  private Delays() {}

  /// Whether something that arrives for an element instance must wait for earlier causes.
  public static boolean isBehind(ElementInstance at, Turn turn) {
    CauseGate gate = turn.gateIfNeeded();
    return gate != null && gate.isBehind(at);
  }

  /// Whether the jobs of an element instance must wait for earlier causes.
  public static boolean withholdsJobs(ElementInstance at, Turn turn) {
    return isBehind(at, turn) && !turn.gate().offersEarly(at);
  }

  /// The root instance of the call hierarchy that an element instance belongs to.
  public static ElementInstance rootOf(ElementInstance at, Turn turn) {
    return turn.gate().rootOf(at);
  }

  /// Whether this turn runs a delayed cause of an element's root instance.
  public static boolean isLate(ElementInstance at, Turn turn) {
    return turn.lateMoment() != null && turn.gate().isRunning(rootOf(at, turn));
  }

  /// Whether a listener's result has waited while an earlier cause began to cancel its element. The
  /// element then has the job of another listener.
  public static boolean isStaleListener(ElementInstance at, Turn turn) {
    return turn.lateMoment() != null && at.part(PartKind.JOB) != 0;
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
    refuse(
        at,
        "Expected to %s, but earlier steps of process instance '%d' wait for a pause, hold or suspension to end: try again afterward"
            .formatted(action, at.processInstanceKey()),
        turn);
    return true;
  }

  static void refuse(ElementInstance at, String message, Turn turn) {
    if (!isStopped(at, turn) && turn.sender().batchKey() == 0)
      turn.answer(new Answer.Redirected(turn.state().partitionId()));
    else
      turn.reject(
          new Rejection(Rejection.Reason.INVALID_STATE, message, ProblemCode.PROCESS_PAUSED));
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

  /// The moment for something that belongs to the cause that an element instance has had last.
  public static Moment first(ElementInstance at, Turn turn) {
    ElementInstance root = rootOf(at, turn);
    Delay delay = root.delay();
    if (delay == null || delay.rest() == null || !delay.rest().isAfter(delay.current()))
      return Moment.FIRST;
    // Once its callers continue, a called instance has their current cause.
    boolean isAhead =
        root.key() != at.processInstanceKey() && (delay.isStopped() || root.isSuspended());
    return isAhead ? delay.rest() : Moment.FIRST;
  }

  /// Marks an element's root instance as delayed since a moment, unless it is delayed already.
  public static void begin(ElementInstance at, Moment since, Turn turn) {
    ElementInstance root = rootOf(at, turn);
    if (root.delay() == null) change(root.key(), Delay.since(since), turn);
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
  ///
  /// @param lastKey timers with higher keys belong to the current cause, whatever their dates
  static void queueEarlierCauses(ElementInstance at, long lastKey, Turn turn) {
    ElementInstanceTable elements = turn.state().elements();
    var keys = new LinkedHashSet<Long>();
    for (long key = at.processInstanceKey(); key != 0; ) {
      FormerQueues.adopt(elements.get(key), turn);
      keys.add(key);
      long callerKey = elements.get(key).callerKey();
      key = callerKey == 0 ? 0 : elements.get(callerKey).processInstanceKey();
    }
    boolean isSafeMode = Holds.of(turn.state()).isSafeMode();
    boolean hasLeftTimers = Restraints.hasTimersOfSafeMode(turn.state());
    if (!hasLeftTimers && elements.suspended().isEmpty()) return;
    keys.addAll(CalledInstances.of(elements.get(keys.getLast()), MAX_SEARCHED_ELEMENTS, turn));
    var due = new ArrayList<Timer>();
    for (long key : keys)
      if (isSafeMode || elements.suspended().has(key))
        due.addAll(QueuedTimers.overdue(elements.get(key), lastKey, turn));
      else if (hasLeftTimers)
        due.addAll(QueuedTimers.leftBySafeMode(elements.get(key), lastKey, turn));
    QueuedTimers.queueAll(due, turn);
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
    return List.copyOf(steps);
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
