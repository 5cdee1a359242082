package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.DelayChanged;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.message.CorrelationCommand.AnswerAwaited;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.AcceptMessage;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps the order of causes during one turn. Once a step of a root instance waits, all of its
/// further steps wait behind it, and so do the causes that arrive later. A cancellation passes.
///
/// A turn has a gate only while some instance is delayed, or some process is stopped.
public final class CauseGate {
  private final Turn turn;
  private final ElementInstanceTable elements;
  private final StepDelays delays;

  /// The steps that wait since this turn, by the keys of their root instances.
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  /// The keys of the root instances by those of called ones.
  private final Map<Long, Long> roots = new HashMap<>();

  /// The instances whose earlier causes are all queued.
  private final Set<Long> prepared = new HashSet<>();

  /// The called instances that continue without their stopped callers. Their own steps must not
  /// change that in the middle of a cause.
  private final Set<Long> independent = new HashSet<>();

  /// Of the timers that this turn has fired, by the keys of their root instances.
  private final Map<Long, Moment> timerMoments = new HashMap<>();

  /// The root instance whose current cause this turn continues; 0 if there is none.
  private long runningKey;

  /// Set if that cause is a later one, which runs ahead of the current one.
  private @Nullable EarlyIterations early;

  /// Of the root instances whose jobs this turn has asked about, by their keys.
  private final Map<Long, EarlyIterations> offering = new HashMap<>();

  private @Nullable Moment lateMoment;
  private List<Command> afterStep = List.of();
  private @Nullable Waiting showing;
  private long shownKey;
  private long requestBytes;

  private static final class Waiting {
    final List<Command> steps = new ArrayList<>();
    final Delay.Status status;
    final long definitionKey;

    /// Of a cause that waits behind others; `null` if the steps belong to the current one.
    final @Nullable Moment moment;

    int callDepth;

    Waiting(Delay.Status status, long definitionKey, @Nullable Moment moment) {
      this.status = status;
      this.definitionKey = definitionKey;
      this.moment = moment;
    }
  }

  public CauseGate(Turn turn) {
    this.turn = turn;
    elements = turn.state().elements();
    delays = new StepDelays(turn);
  }

  /// Whether a step could have to wait in this state.
  public static boolean isNeeded(State state) {
    return !state.elements().queued().isEmpty()
        || !state.elements().suspended().isEmpty()
        || state.loads().hasExhausted()
        || Restraints.exist(state)
        || Lags.mayOutlastSafeMode(state);
  }

  /// The moment of the delayed cause that this turn runs, `null` if the turn is on time.
  public @Nullable Moment lateMoment() {
    return lateMoment;
  }

  /// Lets the steps of a root instance run ahead of its later causes.
  ///
  /// @param moment see [#lateMoment]
  void run(ElementInstance root, @Nullable Moment moment) {
    runningKey = root.key();
    lateMoment = moment;
  }

  /// Lets a later cause run as far as it stays within an early iteration. Its other steps keep its
  /// place in the queue.
  void runEarly(ElementInstance root, Moment moment, EarlyIterations iterations) {
    run(root, moment);
    early = iterations;
  }

  /// Whether workers may have the jobs of an element instance, although a hold has stopped steps.
  boolean offersEarly(ElementInstance at) {
    ElementInstance root = rootOf(at);
    Delay delay = root.delay();
    if (delay == null || delay.status() != Delay.Status.RESTRAINED || !root.laterCauses().isEmpty())
      return false;
    return offering
        .computeIfAbsent(root.key(), _ -> new EarlyIterations(root, turn))
        .allowsWork(at);
  }

  /// Notes that a timer fires in an element instance. If its steps come to wait behind those of a
  /// stopped caller, they keep its place among the other timers of that millisecond.
  public void beginsAt(Moment moment, ElementInstance at) {
    timerMoments.put(rootOf(at).key(), moment);
  }

  /// Keeps the value that an early step overwrites. Any other change of such a variable is a
  /// repair, which is meant for the waiting steps. Call it before the assignment is applied.
  public void beforeAssignment(Assignment change) {
    ElementInstance scope = elements.get(change.scopeKey());
    ElementInstance root = scope == null ? null : rootOf(scope);
    if (root == null || root.delay() == null) return;
    List<Overwritten> known = root.delay().overwritten();
    Overwritten entry = Overwritten.find(known, change.scopeKey(), change.name());
    if (isEarly(root) ? entry != null || !requireNonNull(early).isReadLater(scope) : entry == null)
      return;
    var all = new ArrayList<>(known);
    if (entry != null) all.remove(entry);
    else {
      JsonObject before = Variables.local(scope.key(), List.of(change.name()), turn);
      all.add(new Overwritten(scope.key(), change.name(), before));
    }
    Delays.change(root.key(), root.delay().with(List.copyOf(all)), turn);
  }

  boolean isRunning(ElementInstance root) {
    return root.key() == runningKey && !waiting.containsKey(runningKey);
  }

  /// Counts the size of the turn's request toward the cause that it may become.
  void countRequest(long bytes) {
    requestBytes = bytes;
  }

  /// The root instance of the call hierarchy that an element instance belongs to.
  ElementInstance rootOf(ElementInstance at) {
    ElementInstance process = elements.get(at.processInstanceKey());
    if (process.callerKey() == 0) return process;
    long key = process.key();
    Long known;
    while ((known = roots.get(process.key())) == null && process.callerKey() != 0)
      process = elements.get(elements.get(process.callerKey()).processInstanceKey());
    long rootKey = known == null ? process.key() : known;
    roots.put(key, rootKey);
    return elements.get(rootKey);
  }

  /// Whether something that arrives for an element instance must wait for earlier causes.
  boolean isBehind(ElementInstance at) {
    long rootKey = rootOf(at).key();
    if (waiting.containsKey(rootKey)) return true;
    if (rootKey == runningKey || elements.get(rootKey).state() == ElementState.TERMINATING)
      return false;
    if (prepared.add(at.processInstanceKey()))
      Delays.queueEarlierCauses(at, delays.lastKeyBefore(), turn);
    ElementInstance root = elements.get(rootKey);
    if (root.delay() == null || independent.contains(at.processInstanceKey())) return false;
    ElementInstance process = elements.get(at.processInstanceKey());
    boolean isCalledNow =
        delays.isNew(process)
            && process.callerKey() != 0
            && independent.contains(elements.get(process.callerKey()).processInstanceKey());
    if (!isCalledNow && !CalledInstances.isIndependent(process, root, turn)) return true;
    independent.add(at.processInstanceKey());
    return false;
  }

  /// Whether a step must not run now. In that case, [#store] queues it.
  public boolean queues(Command step) {
    ElementInstance at = QueuedSteps.elementOf(step, turn);
    if (at == null) return (runningKey != 0 || !waiting.isEmpty()) && queuesMessageStep(step);
    ElementInstance root = rootOf(at);
    Waiting earlier = waiting.get(root.key());
    if (earlier != null) {
      if (mayShowToken(step, at, earlier)) showing = earlier;
      else add(step, at, earlier);
      return showing == null;
    }
    if (root.state() == ElementState.TERMINATING) return false;
    if (step instanceof TerminateElement && at.key() == root.key()) {
      afterStep = Delays.abandon(root, turn);
      return false;
    }
    if (isBehind(at)) {
      add(step, at, startWaiting(at, Delay.Status.READY));
      return true;
    }
    Delay.Status status = delays.of(step, at, root);
    if (status == null && isEarly(root) && !requireNonNull(early).allows(step, at))
      status = Delay.Status.READY;
    if (status == null) return false;
    Waiting first = startWaiting(at, status);
    if (first.moment == null && delays.showsToken(step, at)) showing = first;
    else add(step, at, first);
    return showing == null;
  }

  private boolean isEarly(ElementInstance root) {
    return early != null && root.key() == runningKey;
  }

  /// A stopped instance still answers a message that it has taken, because the sender may wait.
  private boolean queuesMessageStep(Command step) {
    ElementInstance subscriber = QueuedSteps.subscriberOf(step, turn);
    if (subscriber == null) return false;
    ElementInstance root = rootOf(subscriber);
    // A suspended instance declines messages, except those of a cause from before its suspension.
    if ((step instanceof CorrelateMessage || step instanceof CorrelateAwaited)
        && subscriber.isSuspended()
        && isRunning(root)) startWaiting(subscriber, Delay.Status.SUSPENDED);
    Waiting earlier = waiting.get(root.key());
    if (earlier == null) return false;
    boolean isAnswer = step instanceof AcceptMessage || step instanceof AnswerAwaited;
    if (isAnswer && (earlier.status != Delay.Status.READY || earlier.moment != null)) return false;
    add(step, subscriber, earlier);
    return true;
  }

  /// A further token is shown if only shown tokens are ahead of it. A join would read the tokens
  /// before those have moved.
  private boolean mayShowToken(Command step, ElementInstance scope, Waiting earlier) {
    return earlier.moment == null
        && delays.showsToken(step, scope)
        && !scope.definition().model().element(((ElementStep.Entering) step).element()).isJoin()
        && (earlier.steps.isEmpty() || earlier.steps.getLast() instanceof BeginElement);
  }

  /// Whether an element instance that the current step has created must not begin yet.
  public boolean stopsBefore(ElementInstance entered) {
    if (showing == null) return false;
    shownKey = entered.key();
    return true;
  }

  /// Call this after each step that has run.
  public void endStep() {
    ElementInstance shown = shownKey == 0 ? null : elements.get(shownKey);
    if (showing != null && shown != null) add(new BeginElement(shownKey), shown, showing);
    showing = null;
    shownKey = 0;
    afterStep.forEach(turn::then);
    afterStep = List.of();
  }

  /// Queues the steps that are too many for this turn. Those that belong to no instance go to the
  /// partition's backlog, and those whose element has ended are dropped.
  public void postpone(List<Command> steps) {
    var shared = new ArrayList<Command>();
    for (Command step : steps) {
      ElementInstance at = QueuedSteps.elementOf(step, turn);
      if (at == null) {
        // A message step is no cause. Behind others, it would keep its message from them.
        at = QueuedSteps.subscriberOf(step, turn);
        if (at != null
            && !waiting.containsKey(rootOf(at).key())
            && (isBehind(at) || (step instanceof CorrelateMessage && isAhead(at)))) at = null;
      }
      if (at != null) {
        Waiting earlier = waiting.get(rootOf(at).key());
        add(step, at, earlier != null ? earlier : startWaiting(at, Delay.Status.READY));
      } else if (!(step instanceof ElementStep)) shared.add(step);
    }
    if (!shared.isEmpty()) turn.append(new FollowUpsLeft(-1, shared));
  }

  /// Whether a called instance continues without its stopped callers.
  private boolean isAhead(ElementInstance at) {
    return independent.contains(at.processInstanceKey());
  }

  private Waiting startWaiting(ElementInstance at, Delay.Status status) {
    boolean isBehind = isBehind(at);
    ElementInstance root = rootOf(at);
    // A termination has no cause that could overtake it.
    boolean isLater =
        (isBehind || (root.delay() != null && root.key() != runningKey))
            && root.state() != ElementState.TERMINATING;
    if (root.delay() == null)
      turn.append(new DelayChanged(root.key(), Delay.since(Moment.now(turn))));
    Moment moment = isEarly(root) ? lateMoment : null;
    if (isLater) moment = timerMoments.getOrDefault(root.key(), Delays.arrival(root, turn));
    var started =
        new Waiting(
            status, at.processInstanceKey() == root.key() ? 0 : at.definition().key(), moment);
    waiting.put(root.key(), started);
    return started;
  }

  private void add(Command step, ElementInstance at, Waiting to) {
    to.steps.add(step);
    to.callDepth = Math.max(to.callDepth, CalledInstances.depthOf(step, at, turn));
  }

  /// See [StepDelays#of].
  Delay.@Nullable Status delayOf(Command step, ElementInstance at) {
    return delays.of(step, at, rootOf(at));
  }

  boolean showsToken(Command step, ElementInstance at) {
    return delays.showsToken(step, at);
  }

  /// Stores the steps that have to wait. Call it after the turn's last step.
  public void store() {
    if (lateMoment != null) turn.inputs().delayed(runningKey, lateMoment);
    waiting.forEach(this::store);
    ElementInstance running = waiting.containsKey(runningKey) ? null : elements.get(runningKey);
    if (running != null) NextCauses.endCause(running, turn);
    Lags.review(turn);
  }

  private void store(long rootKey, Waiting own) {
    ElementInstance root = elements.get(rootKey);
    if (root == null) return;
    if (rootKey != runningKey)
      turn.inputs()
          .delayed(
              rootKey, own.moment != null ? own.moment : requireNonNull(root.delay()).current());
    if (own.moment != null) {
      var cause = new QueuedCause(own.moment, List.copyOf(own.steps), requestBytes);
      Delays.queue(root, cause, own.callDepth, turn);
      if (own.definitionKey != 0 && !independent.isEmpty())
        Delays.change(
            rootKey, requireNonNull(elements.get(rootKey).delay()).withRest(own.moment), turn);
    } else if (own.steps.isEmpty()) {
      NextCauses.endCause(root, turn);
    } else {
      // After a repair, the steps that waited before it are ahead of these.
      Delay delay = requireNonNull(root.delay()).reaching(own.callDepth);
      // A later cause needs a turn to find out whether it may run early.
      boolean mayRunEarly =
          own.status == Delay.Status.RESTRAINED
              && !root.laterCauses().isEmpty()
              && !Holds.of(turn.state()).processes().isEmpty();
      delay =
          root.queuedSteps() == null
              ? delay.waitingFor(mayRunEarly ? Delay.Status.READY : own.status, own.definitionKey)
              : delay.waitingFor(Delay.Status.READY, 0);
      turn.append(new StepsQueued(rootKey, List.copyOf(own.steps), false));
      Delays.change(rootKey, delay, turn);
    }
  }
}
