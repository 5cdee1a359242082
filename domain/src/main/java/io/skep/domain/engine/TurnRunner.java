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
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsTaken;
import io.skep.domain.engine.process.element.limits.StepBudget;
import io.skep.domain.engine.process.element.limits.StepFaults;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.signal.SignalChains;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs one command with its follow-ups as a [Turn], for the [Engine] and [BackgroundWork]. If a
/// decider throws, the turn is rolled back. With [Feature#FAULTS_AS_INCIDENTS], it then runs again
/// with isolated steps, so that a bug in a follow-up stops only that step's process instance.
@NullMarked
final class TurnRunner {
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
      drain(null);
      List<Event> events = outcome.events;
      boolean isUnfinished = events.size() > decided && events.getLast() instanceof FollowUpsLeft;
      answer =
          outcome.answer instanceof Rejection || outcome.answer instanceof Answer.ResourcesNeeded
              ? outcome.answer
              : Effects.of(
                  dryRun.processInstanceKey(), events, state, lastKey, isUnfinished, turn.sender());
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
      drain(null);
      settleLimits();
      if (!turn.isAnswered()) turn.answer(new Answer.Done(-1));
      position = turn.position();
      return true;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      outcome.fault = bug;
      if (!isolating && turn.has(Feature.FAULTS_AS_INCIDENTS))
        return run(command, seed, request, cause, true);
      outcome.answer = rejection(command, bug);
      return false;
    }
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

  /// Runs the turn's follow-ups up to the limit, and leaves the rest to the backlog.
  ///
  /// @param efforts counts the steps; `null` if they are not counted
  private void drain(@Nullable StepBudget efforts) {
    int left = maxFollowUps;
    for (Command next; (next = turn.nextFollowUp()) != null; ) {
      if (left-- == 0 || turn.isLong()) {
        var rest = new ArrayList<Command>();
        rest.add(next);
        rest.addAll(turn.leaveFollowUps());
        List<Command> goOn = efforts == null ? rest : efforts.settle(rest);
        if (!goOn.isEmpty()) turn.append(new FollowUpsLeft(-1, goOn));
        return;
      }
      if (efforts != null) efforts.begin(next);
      if (turn.isIsolating()) decideApart(next);
      else Deciders.decide(next, turn);
      if (efforts != null) efforts.end();
    }
    if (efforts != null) efforts.settle(List.of());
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
  void continueFollowUps(ContinueFollowUps proposed, long seed) {
    continueFollowUps(proposed, seed, false);
  }

  private void continueFollowUps(ContinueFollowUps proposed, long seed, boolean isolating) {
    List<Command> commands = state.backlog().commands();
    begin(seed, -1, -1);
    if (isolating) turn.isolate();
    try {
      turn.inputs().commandBegins(proposed, turn.nowMs(), seed);
      turn.step(proposed);
      turn.append(new FollowUpsTaken(-1));
      turn.continueOthers();
      commands.forEach(turn::then);
      drain(turn.has(Feature.RUNAWAY_LIMITS) && !isolating ? new StepBudget(turn) : null);
      settleLimits();
      SignalChains.forgetIfOver(turn);
      position = turn.position();
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      if (!isolating && turn.has(Feature.FAULTS_AS_INCIDENTS))
        continueFollowUps(proposed, seed, true);
      else runOneByOne(proposed, commands, seed);
      outcome.fault = bug;
    }
    outcome.answer = new Answer.Done(-1);
  }

  /// Runs each follow-up in its own turn after a bug, so that only the faulty one is skipped.
  private void runOneByOne(ContinueFollowUps proposed, List<Command> commands, long seed) {
    long cause = position + 1;
    begin(seed, -1, -1);
    turn.step(proposed);
    turn.append(new FollowUpsTaken(-1));
    position = turn.position();
    for (Command command : commands) run(command, seed, -1, cause);
  }
}
