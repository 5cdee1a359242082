package io.skep.domain.engine;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.audit.Audit;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effects;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementEvent.CauseQueued;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsTaken;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.limits.StepBudget;
import io.skep.domain.engine.process.element.limits.StepFaults;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.queue.CauseGate;
import io.skep.domain.engine.process.queue.CauseQueue;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.NextCauses;
import io.skep.domain.engine.process.queue.StepGate;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.signal.SignalChains;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs one command with its follow-ups as a [Turn], for the [Engine] and [BackgroundWork]. If a
/// decider throws, the turn is rolled back. Without [Replayed#FAULTS_END_THE_TURN], it then runs
/// again with isolated steps, so that a bug in a follow-up stops only that step's process instance.
@NullMarked
final class TurnRunner {
  /// The command of each turn that continues postponed steps.
  private static final Command CONTINUATION = new ContinueFollowUps();

  private final State state;
  private final Turn turn;
  private final Outcome outcome;
  private int maxFollowUps = Engine.MAX_FOLLOW_UPS;
  private long position;
  private long nowMs;

  TurnRunner(Turn turn, Outcome outcome) {
    this.state = turn.state();
    this.turn = turn;
    this.outcome = outcome;
  }

  /// See [Engine#position].
  long position() {
    return position;
  }

  void continueAfter(long position) {
    this.position = position;
  }

  /// See [Engine#nowMs].
  long nowMs() {
    return nowMs;
  }

  void setTime(long nowMs) {
    this.nowMs = nowMs;
  }

  void limitFollowUps(int maxFollowUps) {
    this.maxFollowUps = maxFollowUps;
  }

  /// Performs a dry run: runs a change for one turn, and rolls the turn back. A bug does not become
  /// an incident here, because an isolating turn cannot be rolled back.
  void tryOut(DryRun dryRun, long seed) {
    long lastKey = state.lastKey();
    Answer answer;
    begin(seed, -1, -1);
    turn.markAsDryRun();
    try {
      decideIfPermitted(dryRun.isPossible() ? dryRun.change() : dryRun);
      int decided = outcome.events.size();
      drain();
      List<Event> events = outcome.events;
      boolean isUnfinished =
          events.subList(decided, events.size()).stream()
                  .anyMatch(event -> event instanceof StepsQueued || event instanceof CauseQueued)
              || (events.size() > decided && events.getLast() instanceof FollowUpsLeft);
      answer =
          outcome.answer instanceof Rejection || outcome.answer instanceof Answer.ResourcesNeeded
              ? outcome.answer
              : Effects.of(
                  dryRun.processInstanceKey(),
                  events,
                  state,
                  lastKey,
                  isUnfinished,
                  turn.sender(),
                  turn.dryRunDetails());
      answer = turn.checked(answer);
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      outcome.fault = bug;
      answer =
          new Rejection(
              Reason.PROCESSING_ERROR,
              "Expected to try a change, but met a fault in the engine: %s".formatted(bug));
    }
    state.undoTurn();
    outcome.rollback();
    outcome.availableJobTypes.clear();
    outcome.releasedQueues.clear();
    outcome.hasMail = false;
    outcome.answer = answer;
  }

  /// Runs a decision in a turn that leaves no trace, and returns its result; `null` after a bug.
  <T> @Nullable T inspect(long seed, Supplier<T> decision) {
    begin(seed, -1, -1);
    try {
      return decision.get();
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      outcome.fault = bug;
      return null;
    } finally {
      state.undoTurn();
      outcome.rollback();
    }
  }

  /// Runs a command as one turn.
  ///
  /// @param cause the position of the command that caused this one, -1 if there is none
  /// @return whether the turn took effect; a fault in the command's own step rolls back everything
  boolean run(Command command, long seed, long request, long cause) {
    return run(command, seed, request, cause, false);
  }

  private boolean run(Command command, long seed, long request, long cause, boolean isolating) {
    begin(seed, request, cause);
    if (isolating) turn.isolate();
    try {
      perform(command, seed);
      return true;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      outcome.fault = bug;
      if (!isolating && !turn.replays(Replayed.FAULTS_END_THE_TURN))
        return run(command, seed, request, cause, true);
      outcome.answer = rejection(command, bug);
      return false;
    }
  }

  private void perform(Command command, long seed) {
    Audit audit = Audit.begin(command, turn);
    int begun = outcome.events.size();
    turn.continueTrace(turn.sender().context().trace());
    turn.inputs().commandBegins(command, turn.nowMs(), seed);
    decideIfPermitted(command);
    turn.inputs().commandDecided(turn.isAnswered() ? outcome.answer : null);
    turn.continueTrace(null);
    if (audit != null)
      audit.finish(
          turn.isAnswered() ? outcome.answer : new Answer.Done(-1),
          List.copyOf(outcome.events.subList(begun, outcome.events.size())));
    drain();
    settleLimits();
    if (!turn.isAnswered()) turn.answer(new Answer.Done(-1));
    position = turn.position();
  }

  /// Runs commands as [#run] does, but all of them take effect or none. A bug does not become an
  /// incident here, because an isolating turn cannot be rolled back.
  ///
  /// @param work gets a function that runs a command and returns its answer
  /// @param isKept whether the commands take effect after this result
  /// @return the result of the work; `null` after a bug
  <T> @Nullable T runTogether(
      long seed, Function<Function<Command, @Nullable Answer>, T> work, Predicate<T> isKept) {
    long before = position;
    T result = null;
    begin(seed, -1, -1);
    try {
      result =
          work.apply(
              command -> {
                // Unlike a new turn, this keeps the journal and the mark of the outcome.
                state.quotas().beginTurn();
                turn.begin(state.clock(), nowMs, seed, -1, position, -1);
                perform(command, seed);
                return outcome.answer;
              });
      if (isKept.test(result)) return result;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      outcome.fault = bug;
    }
    state.undoTurn();
    outcome.rollback();
    position = before;
    return result;
  }

  private void settleLimits() {
    if (!state.quotas().isEmpty()) Quotas.settle(turn);
  }

  private void decideIfPermitted(Command command) {
    Permissions permissions = turn.sender().permissions();
    Answer objection =
        permissions == null ? null : PermissionGate.objection(command, permissions, turn);
    switch (objection) {
      case null -> Deciders.decide(command, turn);
      case Rejection refusal -> {
        turn.step(command);
        turn.reject(refusal);
      }
      default -> turn.answer(objection);
    }
  }

  private void begin(long seed, long request, long cause) {
    state.beginTurn();
    state.quotas().beginTurn();
    outcome.mark();
    turn.begin(state.clock(), nowMs, seed, request, position, cause);
  }

  private void drain() {
    drain(null, 0, 0);
  }

  /// Runs the turn's follow-ups up to the limit, and postpones the rest.
  ///
  /// @param efforts counts the steps; `null` if they are not counted
  /// @param taken how many of the follow-ups come from the queue of the instance `fromKey`
  /// @return whether no follow-up was left
  private boolean drain(@Nullable StepBudget efforts, int taken, long fromKey) {
    turn.endStep();
    if (turn.has(Feature.WHOLE_CAUSES)) return drainInOrder(efforts);
    StepGate gate = StepGate.ifNeeded(turn);
    int done = 0;
    int queued = 0;
    Command next = turn.nextFollowUp();
    for (; next != null && done < maxFollowUps && !turn.isLong(); next = turn.nextFollowUp()) {
      if (gate != null && gate.queues(next)) {
        queued++;
        continue;
      }
      done++;
      runStep(next, efforts);
    }
    if (gate != null) gate.store();
    checkBudgets(next != null);
    if (next == null) {
      if (efforts != null) efforts.settle(List.of());
      return true;
    }
    List<Command> rest = restFrom(next);
    List<Command> goOn = efforts == null ? rest : efforts.settle(rest);
    int returned = goOn.size() == rest.size() ? Math.max(0, taken - done - queued) : 0;
    if (!turn.replays(Replayed.ONE_BACKLOG)) StepQueues.postpone(goOn, returned, fromKey, turn);
    else if (!goOn.isEmpty()) turn.append(new FollowUpsLeft(-1, goOn));
    return false;
  }

  /// Like [#drain(StepBudget, int, long)], with the order of causes that a [CauseGate] keeps.
  private boolean drainInOrder(@Nullable StepBudget efforts) {
    CauseGate gate = turn.gateIfNeeded();
    int done = 0;
    Command next = turn.nextFollowUp();
    for (; next != null && done < maxFollowUps && !turn.isLong(); next = turn.nextFollowUp()) {
      if (gate != null && gate.queues(next)) continue;
      done++;
      runStep(next, efforts);
      if (gate != null) gate.endStep();
    }
    if (next != null) {
      List<Command> rest = restFrom(next);
      turn.gate().postpone(efforts == null ? rest : efforts.settle(rest));
    }
    gate = turn.gateIfNeeded();
    if (gate != null) gate.store();
    checkBudgets(next != null);
    if (next == null && efforts != null) efforts.settle(List.of());
    return next == null;
  }

  private void runStep(Command step, @Nullable StepBudget efforts) {
    if (efforts != null) efforts.begin(step);
    if (turn.isIsolating()) decideApart(step);
    else Deciders.decide(step, turn);
    if (efforts != null) efforts.end();
    turn.endStep();
  }

  private void checkBudgets(boolean hasStepsLeft) {
    Place last = hasStepsLeft && !turn.isContinuing() ? turn.running() : null;
    if (last != null) state.loads().endGrowth(last.definition().deployed());
    state.loads().checkBudgets();
  }

  private List<Command> restFrom(Command next) {
    var rest = new ArrayList<Command>();
    rest.add(next);
    rest.addAll(turn.leaveFollowUps());
    return rest;
  }

  /// Runs a follow-up in isolation, so that a bug in it stops only its process instance.
  private void decideApart(Command step) {
    RuntimeException bug = turn.attempt(() -> Deciders.decide(step, turn));
    if (bug == null) return;
    outcome.fault = bug;
    turn.noteRejected(step, rejection(step, bug));
    turn.attempt(() -> StepFaults.stop(step, bug, turn));
  }

  private static Rejection rejection(Command command, RuntimeException bug) {
    return new Rejection(
        Reason.PROCESSING_ERROR,
        "Expected to run %s, but met a fault in the engine: %s"
            .formatted(SealedForm.nameOf(command), bug));
  }

  /// Runs the follow-ups that earlier turns have left in the backlog.
  void continueBacklog(long seed) {
    continueSteps(0, seed, false);
  }

  /// Runs the queued steps of a process instance.
  ///
  /// @return whether the turn has ended without postponing a step for its length
  boolean continueQueue(long processInstanceKey, long seed) {
    return continueSteps(processInstanceKey, seed, false);
  }

  /// @param fromKey the process instance whose queue has the steps, 0 for the backlog
  private boolean continueSteps(long fromKey, long seed, boolean isolating) {
    begin(seed, -1, -1);
    if (isolating) turn.isolate();
    try {
      turn.inputs().commandBegins(CONTINUATION, turn.nowMs(), seed);
      List<Command> steps = take(fromKey);
      CauseQueue later =
          fromKey == 0 ? CauseQueue.EMPTY : state.elements().get(fromKey).laterCauses();
      turn.continueOthers();
      steps.forEach(turn::then);
      var efforts =
          !turn.replays(Replayed.UNLIMITED_RUNAWAYS) && !isolating ? new StepBudget(turn) : null;
      boolean isDone = drain(efforts, fromKey == 0 ? 0 : steps.size(), fromKey);
      if (!later.isEmpty() && state.elements().get(fromKey) == null) Delays.release(later, turn);
      settleLimits();
      SignalChains.forgetIfOver(turn);
      position = turn.position();
      return isDone;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      if (!isolating && !turn.replays(Replayed.FAULTS_END_THE_TURN))
        continueSteps(fromKey, seed, true);
      else runOneByOne(fromKey, seed);
      outcome.fault = bug;
      return false;
    }
  }

  private List<Command> take(long fromKey) {
    turn.step(CONTINUATION);
    if (fromKey != 0 && turn.has(Feature.WHOLE_CAUSES)) return NextCauses.take(fromKey, turn);
    List<Command> steps =
        fromKey == 0
            ? state.backlog().commands()
            : state.elements().get(fromKey).queuedSteps().commands();
    turn.append(fromKey == 0 ? new FollowUpsTaken(-1) : new StepsDequeued(fromKey));
    return steps;
  }

  /// Runs each follow-up in its own turn after a bug, so that only the faulty one is skipped.
  private void runOneByOne(long fromKey, long seed) {
    long cause = position + 1;
    begin(seed, -1, -1);
    List<Command> steps = take(fromKey);
    position = turn.position();
    for (Command step : steps) run(step, seed, -1, cause);
  }
}
