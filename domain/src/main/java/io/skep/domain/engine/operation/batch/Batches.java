package io.skep.domain.engine.operation.batch;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Sender;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.EndBatchItem;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchChanged;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchCreated;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.migration.StartLockReservations;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Handles the commands of batch operations. The engine executes the items themselves, with the
/// commands from [#commandsFor].
public final class Batches {
  private Batches() {}

  public static void process(BatchCommand command, Turn turn) {
    switch (command) {
      case CreateBatch create -> create(create, turn);
      case ChangeBatch change -> change(change, turn);
      case BatchCommand.TryVariableUpdate tried -> RepairPreview.answerWithoutRetry(tried, turn);
      case EndBatchItem(long batchKey, String failure, UpdatedScope updated) -> {
        if (updated != null) turn.append(new BatchEvent.BatchScopeUpdated(batchKey, updated));
        end(requireNonNull(turn.state().batches().get(batchKey)), failure, turn);
      }
      case ContinueBatches _ -> {}
    }
  }

  private static void create(CreateBatch command, Turn turn) {
    VariableUpdate update = command.work().variableUpdate();
    Rejection invalid = update == null ? null : VariableUpdates.syntaxRejection(update, turn);
    if (invalid != null) {
      turn.reject(invalid);
      return;
    }
    long key = command.batchKey() == 0 ? turn.nextKey() : command.batchKey();
    // The command may be a retry after a lost response.
    if (turn.state().batches().get(key) == null) {
      Sender sender = turn.sender();
      turn.append(
          new BatchCreated(
              key,
              command.work(),
              update == null
                  ? command.items()
                  : command.items().stream().sorted(BatchItem.BY_INSTANCE).toList(),
              sender.tenantIds(),
              sender.username(),
              turn.startTimeMs(),
              sender.permissions(),
              sender.isClient(),
              sender.audited()));
      if (command.items().isEmpty())
        turn.append(new BatchChanged(key, BatchStatus.COMPLETED, List.of()));
    }
    turn.answer(new Answer.Done(key));
  }

  private static void change(ChangeBatch command, Turn turn) {
    RunningBatch batch = turn.state().batches().get(command.batchKey());
    if (batch == null || !turn.sender().seesAll(batch.tenantIds())) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected a batch operation with key '%d' that has not ended, but there is none"
              .formatted(command.batchKey()));
      return;
    }
    boolean isCanceled = command.status() == BatchStatus.CANCELED;
    if (isCanceled && batch.work().isErasure()) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected a batch operation that can be canceled, but '%d' is a part of an erasure, which would remain incomplete. You can suspend it instead"
              .formatted(batch.key()));
      return;
    }
    if (isCanceled || batch.isSuspended() != (command.status() == BatchStatus.SUSPENDED)) {
      List<BatchItem> left = isCanceled ? List.copyOf(batch.left()) : List.of();
      turn.append(new BatchChanged(batch.key(), command.status(), left));
    }
    turn.answer(new Answer.Done(batch.key()));
  }

  @SuppressWarnings("NullAway") // a batch that has not ended has a next item
  private static void end(RunningBatch batch, String failure, Turn turn) {
    int done = batch.done() + (failure.isEmpty() ? 1 : 0);
    int failed = batch.failed() + (failure.isEmpty() ? 0 : 1);
    BatchType type = batch.work().type();
    turn.append(new BatchItemEnded(batch.key(), type, batch.next(), failure, done, failed));
    if (done + failed == batch.items().size())
      turn.append(new BatchChanged(batch.key(), BatchStatus.COMPLETED, List.of()));
  }

  /// The batch whose next item can run now. `null` if there is none, or if that item waits for
  /// another partition.
  public static @Nullable RunningBatch runnable(State state) {
    RunningBatch batch = state.batches().next();
    if (batch == null || batch.work().type() != BatchType.MIGRATE_PROCESS_INSTANCE) return batch;
    long instance = requireNonNull(batch.next()).processInstanceKey();
    return StartLockReservations.isAwaited(instance, state) ? null : batch;
  }

  /// Returns the commands for the next item, in order. The first rejection fails the item.
  public static List<Command> commandsFor(RunningBatch batch, State state) {
    BatchWork work = batch.work();
    BatchItem item = requireNonNull(batch.next());
    long instance = item.processInstanceKey();
    return switch (work.type()) {
      case CANCEL_PROCESS_INSTANCE -> List.of(new CancelProcessInstance(instance, work.reason()));
      case RESOLVE_INCIDENT -> resolve(item.key(), work.withCurrentInputs(), state);
      case UPDATE_VARIABLE ->
          throw new IllegalArgumentException(
              "Expected fixed commands, but VariableUpdates decides them");
      case MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE -> List.of(work.changeOf(instance));
      case SUSPEND_PROCESS_INSTANCE -> List.of(new SuspendProcessInstance(instance));
      case RESUME_PROCESS_INSTANCE -> List.of(new ResumeProcessInstance(instance));
      case UPDATE_JOB ->
          List.of(
              new ChangeJob(
                  item.key(), requireNonNullElse(work.jobChanges(), JobChanges.NONE), ""));
      case RESCHEDULE_TIMER ->
          List.of(
              new RescheduleTimer(
                  item.key(), requireNonNullElse(work.timerChange(), TimerChange.NONE)));
      case TRIGGER_TIMER -> List.of(new FireTimer(item.key()));
      case DELETE_PROCESS_INSTANCE, DELETE_DECISION_INSTANCE -> List.of();
    };
  }

  /// The commands that resolve an incident. They also give one retry to a job that has none,
  /// because users cannot do that by hand for many jobs.
  public static List<Command> resolve(long incidentKey, boolean withCurrentInputs, State state) {
    if (withCurrentInputs) return List.of(new ResolveIncident(incidentKey, true));
    var resolve = new ResolveIncident(incidentKey);
    Incident incident = state.incidents().get(incidentKey);
    Job job = incident == null ? null : state.jobs().get(incident.created().jobKey());
    return job == null || job.retries() > 0
        ? List.of(resolve)
        : List.of(new UpdateJobRetries(job.key(), 1), resolve);
  }
}
