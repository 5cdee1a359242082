package io.skep.domain.engine;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.recovery.RecoveryCommand;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.admin.slot.SlotMoves;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.RefuseMessage;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.TakeMessage;
import io.skep.domain.engine.kernel.outbox.PartialMessages;
import io.skep.domain.engine.operation.batch.BatchCommand.EndBatchItem;
import io.skep.domain.engine.operation.batch.BatchCommand.TryVariableUpdate;
import io.skep.domain.engine.operation.batch.Batches;
import io.skep.domain.engine.operation.batch.RepairPreview;
import io.skep.domain.engine.operation.batch.RepairRun;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.domain.engine.operation.batch.VariableUpdates;
import io.skep.domain.engine.operation.transfer.ImportCommand.ReviewReceipt;
import io.skep.domain.engine.process.deployment.DeploymentCommand.EndDistribution;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand.ReviewGuard;
import io.skep.domain.engine.process.job.JobCommand.ReleaseJob;
import io.skep.domain.engine.process.job.quota.QuotaCommand;
import io.skep.domain.engine.process.message.MessageCommand.ExpireMessage;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerStart;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerTimer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the commands that the [Engine] splits into many turns: due timers, messages from other
/// partitions, parked commands and the items of batch operations. Each item gets its own turn, so
/// an item that fails does not block the others.
@NullMarked
final class BackgroundWork {
  /// The maximum number of due timers, jobs and messages that one command handles, because each may
  /// need a disk read. The next command handles the rest.
  static final int MAX_DUE = 64;

  /// No further item starts after this many commands and events, because a single item can cause a
  /// full turn of follow-ups.
  static final int MAX_DUE_RECORDS = 2_000;

  /// No further item of a batch starts after this many steps of expressions. It is far below the
  /// limit of a turn, because clients wait behind each of a batch's many commands.
  private static final long MAX_BATCH_STEPS = 30_000;

  private static final String FAULT = "Expected to set a variable, but met a fault in the engine";

  private final State state;
  private final Turn turn;
  private final Outcome outcome;
  private final TurnRunner runner;

  /// The steps that the expressions of variable updates have taken in the current command.
  private long batchSteps;

  BackgroundWork(Turn turn, Outcome outcome, TurnRunner runner) {
    this.state = turn.state();
    this.turn = turn;
    this.outcome = outcome;
    this.runner = runner;
  }

  /// Runs the due items in the order of their times, for entries with [Replayed#ONE_BACKLOG].
  void triggerDue(long seed) {
    long enough = runner.position() + MAX_DUE_RECORDS;
    for (var due : state.due().dueAt(state.clock().at(runner.nowMs()), MAX_DUE)) {
      if (runner.position() >= enough) break;
      trigger(due, seed);
    }
  }

  /// Runs a due item in its own turn, and postpones it if the turn fails.
  void trigger(DueIndex.Due due, long seed) {
    if (!runner.run(commandFor(due), seed ^ due.key(), -1, -1))
      runner.run(new TimerCommand.PostponeDue(due), seed, -1, -1);
  }

  /// Reviews the shares of job limits that are due.
  void reviewQuotas(long seed) {
    for (String queue : state.quotas().dueAt(runner.nowMs(), MAX_DUE))
      if (!runner.run(new QuotaCommand.ReviewQuota(queue), seed, -1, -1))
        runner.run(new QuotaCommand.PostponeReview(queue), seed, -1, -1);
  }

  /// Reviews the counts of rollouts that are due.
  void reviewGuards(long seed) {
    for (long rolloutId : state.guards().dueAt(runner.nowMs()))
      if (!runner.run(new ReviewGuard(rolloutId, false), seed, -1, -1))
        runner.run(new ReviewGuard(rolloutId, true), seed, -1, -1);
  }

  /// The command that handles a due item.
  private static Command commandFor(DueIndex.Due due) {
    return switch (due.kind()) {
      case TIMER -> new TriggerTimer(due.key());
      case JOB -> new ReleaseJob(due.key());
      case DEPLOYMENT -> new EndDistribution(due.key());
      case MESSAGE -> new ExpireMessage(due.key());
      case START -> new TriggerStart(due.key());
      case RECEIPT -> new ReviewReceipt(due.key());
      case KEY_PAGE -> new IdempotencyCommand.ExpireKeys(due.key());
    };
  }

  /// Runs each message in its own turn, and refuses a message whose turn fails.
  void receiveMessages(ReceiveMessages delivery, long seed) {
    long cause = runner.position() + 1;
    if (!runner.run(delivery, seed, -1, -1) || outcome.answer instanceof Rejection) return;
    long upToNumber = ((Answer.MessagesReceived) outcome.answer).upToNumber();
    for (TakeMessage take : Mail.taken(delivery, state)) {
      // After a forced recovery, the first message says how many of the next ones are repeats.
      if (take.number() <= upToNumber) continue;
      upToNumber = take.number();
      if (runner.run(take, seed ^ upToNumber, -1, cause)) {
        if (take.message() instanceof RecoveryCommand.ResumeMail)
          upToNumber = state.mailboxes().get(take.fromPartition()).lastReceived();
        continue;
      }
      var refuse =
          new RefuseMessage(
              take.fromPartition(), upToNumber, take.message(), String.valueOf(outcome.fault));
      runner.run(refuse, seed, -1, cause);
    }
    outcome.answer = Mail.received(upToNumber, state.backupMark().backupId());
  }

  /// Stores a piece, and delivers its message once that is complete. Any other than the expected
  /// message counts as an empty delivery, whose answer shows the sender where to continue.
  void receivePiece(ReceivePiece piece, long seed) {
    List<Command> messages = List.of();
    if (Mail.isExpected(piece, turn)) {
      if (!runner.run(piece, seed, -1, -1) || !PartialMessages.of(state).hasAllOf(piece)) return;
      Command message = runner.inspect(seed, () -> PartialMessages.of(state).join(piece));
      if (message == null) {
        outcome.answer =
            new Rejection(
                Rejection.Reason.INVALID_ARGUMENT,
                "Expected the pieces of a command, but they cannot be read: " + outcome.fault);
        return;
      }
      messages = List.of(message);
    }
    receiveMessages(new ReceiveMessages(piece.fromPartition(), piece.number(), messages), seed);
  }

  /// Runs each parked command in its own turn, so that none is left in the backlog and overtaken.
  void releaseParked(long seed) {
    long enough = runner.position() + MAX_DUE_RECORDS;
    for (int i = 0; i < MAX_DUE && runner.position() < enough && SlotMoves.canRelease(state); i++)
      if (!runner.run(new SlotCommand.ReleaseOldestParked(), seed ^ i, -1, -1)) return;
    outcome.answer = new Answer.Done(-1);
  }

  /// Runs each batch item in its own turn, and records a rejection as the item's failure.
  void continueBatches(long seed) {
    long enough = runner.position() + MAX_DUE_RECORDS;
    batchSteps = 0;
    for (int i = 0;
        i < MAX_DUE && runner.position() < enough && batchSteps <= MAX_BATCH_STEPS;
        i++) {
      RunningBatch batch = Batches.runnable(state);
      if (batch == null) break;
      long reference = batch.work().operationReference();
      var context =
          new CommandContext(
              null,
              null,
              batch.username(),
              batch.isClient(),
              batch.audited(),
              "",
              batch.tenantIds(),
              batch.permissions(),
              null,
              reference);
      turn.sender().use(context, batch.key());
      turn.referToBatch(batch.key(), reference);
      long itemSeed = seed ^ requireNonNull(batch.next()).key();
      EndBatchItem end =
          batch.work().variableUpdate() == null
              ? new EndBatchItem(
                  batch.key(), runAll(Batches.commandsFor(batch, state), itemSeed), null)
              : updateVariable(batch, itemSeed);
      // The item has asked another partition, and runs again after the answer.
      if (outcome.answer instanceof Answer.Redirected && Batches.runnable(state) == null) break;
      turn.sender().use(context.withPermissions(null), batch.key());
      runner.run(end, seed, -1, -1);
    }
    outcome.answer = new Answer.Done(-1);
  }

  /// Runs commands until one is rejected, and returns its message; empty if none is.
  private String runAll(List<Command> commands, long seed) {
    for (Command command : commands) {
      runner.run(command, seed, -1, -1);
      if (outcome.answer instanceof Rejection rejection) return rejection.message();
    }
    return "";
  }

  private EndBatchItem updateVariable(RunningBatch batch, long seed) {
    VariableUpdates.Decision decision =
        runner.inspect(seed, () -> VariableUpdates.decide(batch, turn));
    batchSteps += turn.expressionSteps();
    return switch (decision) {
      case null -> new EndBatchItem(batch.key(), FAULT, null);
      case VariableUpdates.Refused refused -> new EndBatchItem(batch.key(), refused.reason(), null);
      case VariableUpdates.Accepted accepted ->
          turn.replays(Replayed.REPAIRS_IN_TWO_STEPS)
              ? setAndRetry(batch, accepted, seed)
              : repair(batch, accepted, seed);
    };
  }

  private EndBatchItem repair(RunningBatch batch, VariableUpdates.Accepted accepted, long seed) {
    VariableUpdate update = requireNonNull(batch.work().variableUpdate());
    long incidentKey = requireNonNull(batch.next()).key();
    RepairRun.Result result =
        runner.runTogether(
            seed,
            commands -> repairRun(update, incidentKey, commands).of(accepted),
            done -> done.failure().isEmpty());
    batchSteps += turn.expressionSteps();
    String failure = result == null ? FAULT : result.failure();
    boolean hasSet = failure.isEmpty() && accepted.change() != null;
    return new EndBatchItem(batch.key(), failure, hasSet ? accepted.scope() : null);
  }

  /// Runs what an item of a variable update would run, and takes it back.
  void tryRepair(TryVariableUpdate command, long seed) {
    Answer answer =
        runner.runTogether(
            seed,
            commands -> {
              RepairRun run = repairRun(command.update(), command.incidentKey(), commands);
              return turn.checked(RepairPreview.of(command, run::of, turn));
            },
            _ -> false);
    outcome.answer =
        answer == null ? new Rejection(Rejection.Reason.PROCESSING_ERROR, FAULT) : answer;
  }

  private RepairRun repairRun(
      VariableUpdate update, long incidentKey, Function<Command, @Nullable Answer> commands) {
    int from = outcome.events.size();
    return new RepairRun(
        update,
        incidentKey,
        command -> {
          // Each command counts its steps from 0.
          batchSteps += turn.expressionSteps();
          return commands.apply(command);
        },
        () -> outcome.events.subList(from, outcome.events.size()),
        turn);
  }

  /// For entries with [Replayed#REPAIRS_IN_TWO_STEPS], in which the variable stays if the retry
  /// fails.
  private EndBatchItem setAndRetry(
      RunningBatch batch, VariableUpdates.Accepted accepted, long seed) {
    Command change = accepted.change();
    String failure = change == null ? "" : runAll(List.of(change), seed);
    if (!failure.isEmpty()) return new EndBatchItem(batch.key(), failure, null);
    long incidentKey = requireNonNull(batch.next()).key();
    // The new value may have triggered a conditional event that has ended the incident.
    if (requireNonNull(batch.work().variableUpdate()).retries()
        && state.incidents().get(incidentKey) != null)
      failure = runAll(Batches.resolve(incidentKey, accepted.withCurrentInputs(), state), seed);
    return new EndBatchItem(
        batch.key(),
        failure.isEmpty()
            ? ""
            : "The variable was set, but the incident was not retried. " + failure,
        change == null ? null : accepted.scope());
  }
}
