package io.skep.domain.engine;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.audit.Audit;
import io.skep.domain.engine.admin.audit.AuditCommand;
import io.skep.domain.engine.admin.backup.BackupCommand;
import io.skep.domain.engine.admin.backup.Backups;
import io.skep.domain.engine.admin.clock.ClockCommand;
import io.skep.domain.engine.admin.clock.Clocks;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.clustervariable.ClusterVariables;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.document.DocumentCommand;
import io.skep.domain.engine.admin.document.Documents;
import io.skep.domain.engine.admin.envelope.Envelope;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.admin.erasure.Erasures;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.history.EndedNoteCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyKeys;
import io.skep.domain.engine.admin.listener.GlobalListeners;
import io.skep.domain.engine.admin.notification.NotificationCommand;
import io.skep.domain.engine.admin.notification.Notifications;
import io.skep.domain.engine.admin.purge.PurgeCommand;
import io.skep.domain.engine.admin.purge.Purges;
import io.skep.domain.engine.admin.recovery.Recoveries;
import io.skep.domain.engine.admin.recovery.RecoveryCommand;
import io.skep.domain.engine.admin.rollout.DeploymentEffects;
import io.skep.domain.engine.admin.rollout.GuardChecks;
import io.skep.domain.engine.admin.rollout.RolloutChanges;
import io.skep.domain.engine.admin.savedview.SavedViewCommand;
import io.skep.domain.engine.admin.savedview.SavedViews;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.admin.scale.Scaling;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.admin.slot.SlotMoves;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.EndBatchItem;
import io.skep.domain.engine.operation.batch.Batches;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.migration.Migrations;
import io.skep.domain.engine.operation.migration.StartLockCommand;
import io.skep.domain.engine.operation.migration.StartLockReservations;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.Modifications;
import io.skep.domain.engine.operation.restart.RestartCommand;
import io.skep.domain.engine.operation.restart.Restarts;
import io.skep.domain.engine.operation.transfer.ImportCommand;
import io.skep.domain.engine.operation.transfer.Imports;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.condition.ConditionCommand;
import io.skep.domain.engine.process.condition.ConditionalStarts;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.decision.DecisionCommand;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.NoteDelivery;
import io.skep.domain.engine.process.deployment.Deployments;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.element.ElementCommand;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.evaluation.EvaluationCommand;
import io.skep.domain.engine.process.evaluation.Evaluations;
import io.skep.domain.engine.process.incident.IncidentCommand;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.instance.SuspensionGate;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.instance.note.Notes;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobDecisionCommand;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.job.quota.QuotaCommand;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.job.secret.SecretCommand;
import io.skep.domain.engine.process.job.secret.Secrets;
import io.skep.domain.engine.process.job.type.JobTypeCommand;
import io.skep.domain.engine.process.job.type.JobTypes;
import io.skep.domain.engine.process.message.CatchUpCommand;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.Correlations;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.MessageMoveCommand;
import io.skep.domain.engine.process.message.Messages;
import io.skep.domain.engine.process.message.MovedMessages;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.queue.DelayCommand;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.QueueCommand;
import io.skep.domain.engine.process.queue.QueuedSteps;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.slot.ParkedCommand;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.timer.Timers;
import io.skep.domain.engine.process.usertask.TaskListenerCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand;
import io.skep.domain.engine.process.variable.VariableCommand;
import io.skep.domain.engine.process.variable.Variables;
import org.jspecify.annotations.NullMarked;

/// Dispatches each command of a turn to the decider of its concept, such as [Jobs] or [Timers]. The
/// checks for suspension, scaling and size run first, and can stop the command.
@NullMarked
final class Deciders {
  /// Rejects an envelope that is nested in the wrong order, or is part of a message between
  /// partitions. No member sends either.
  static final Rejection MISPLACED_ENVELOPE =
      new Rejection(
          Reason.PROCESSING_ERROR,
          "Expected a command itself, but it comes with a name, tenants or a reference");

  private Deciders() {}

  static void decide(Command command, Turn turn) {
    turn.step(command);
    if (!turn.state().elements().suspended().isEmpty() && SuspensionGate.stops(command, turn))
      return;
    if (Scaling.refuses(command, turn)) return;
    // Nearly all follow-ups are element commands, which carry no client variables.
    if (command instanceof ElementCommand step) Elements.process(step, turn);
    else if (command.rules().refusesForSize(command, turn)) return;
    else if (command.kind().isOfClients() && Delays.refusesForSize(command, turn)) return;
    else decideByConcept(command, turn);
    if (!turn.conditions().isEmpty()) Conditions.check(turn);
    if (!turn.summaries().isEmpty()) turn.summaries().refresh(turn);
  }

  private static void decideByConcept(Command command, Turn turn) {
    switch (command) {
      case ElementCommand c -> Elements.process(c, turn);
      case AdHocCommand c -> AdHocSubProcesses.process(c, turn);
      case JobCommand c -> Jobs.process(c, turn);
      case SecretCommand c -> Secrets.process(c, turn);
      case JobDecisionCommand c -> Jobs.process(c, turn);
      case JobTypeCommand c -> JobTypes.process(c, turn);
      case QuotaCommand c -> Quotas.process(c, turn);
      case GuardCommand c -> GuardChecks.process(c, turn);
      case TaskListenerCommand c -> UserTasks.process(c, turn);
      case UserTaskCommand c -> UserTasks.process(c, turn);
      case InstanceCommand c -> Instances.process(c, turn);
      case ModifyProcessInstance c -> Modifications.process(c, turn);
      case MigrateProcessInstance c -> Migrations.process(c, turn);
      case StartLockCommand c -> StartLockReservations.process(c, turn);
      case ConditionCommand c -> ConditionalStarts.process(c, turn);
      case VariableCommand c -> Variables.process(c, turn);
      case TimerCommand c -> Timers.process(c, turn);
      case QueueCommand c -> StepQueues.process(c, turn);
      case DelayCommand c -> QueuedSteps.process(c, turn);
      case IncidentCommand c -> Incidents.process(c, turn);
      case NoteCommand c -> Notes.process(c, turn);
      case EndedNoteCommand c -> EndedNoteCommand.process(c, turn);
      case MessageCommand c -> Messages.process(c, turn);
      case CorrelationCommand c -> Correlations.process(c, turn);
      case CatchUpCommand c -> CatchUps.process(c, turn);
      case SignalCommand c -> Signals.process(c, turn);
      case DeploymentCommand c -> Deployments.process(c, DeploymentEffects.INSTANCE, turn);
      case RolloutCommand c -> RolloutChanges.process(c, turn);
      case DecisionCommand c -> Decisions.process(c, turn);
      case EvaluationCommand c -> Evaluations.process(c, turn);
      case OutboxCommand c ->
          Mail.process(c, NoteDelivery::new, ProcessSubscriptions::refuse, turn);
      case DryRun _ ->
          turn.reject(
              Reason.INVALID_ARGUMENT,
              "Expected a dry run of a migration or a modification, but it is of something else");
      case ConfigureTracing c -> turn.append(c.change());
      case SettingCommand c -> ClusterSettings.process(c, turn);
      case ClockCommand c -> Clocks.process(c, turn);
      case ClusterVariableCommand c -> ClusterVariables.process(c, turn);
      case DocumentCommand c -> Documents.process(c, turn);
      case SavedViewCommand c -> SavedViews.process(c, turn);
      case NotificationCommand c -> Notifications.process(c, turn);
      case DirectoryCommand c -> Directories.process(c, turn);
      case PurgeCommand c -> Purges.process(c, turn);
      case ErasureCommand c -> Erasures.process(c, turn);
      case ImportCommand c -> Imports.process(c, turn);
      case RestartCommand c -> Restarts.process(c, turn);
      case BackupCommand c -> Backups.process(c, turn);
      case RecoveryCommand c -> Recoveries.process(c, turn);
      case AuditCommand c -> Audit.process(c, turn);
      case HistoryCommand c -> HistoryCommand.process(c, turn);
      case IdempotencyCommand c -> IdempotencyKeys.process(c, turn);
      case ScaleCommand c -> Scaling.process(c, turn);
      case SlotCommand c -> SlotMoves.process(c, turn);
      case MessageMoveCommand c -> MovedMessages.process(c, turn);
      case ParkedCommand _ ->
          turn.reject(Reason.PROCESSING_ERROR, "Expected a command itself, but it is parked");
      case BusinessIdCommand c -> UniqueIds.process(c, turn);
      case BatchCommand c -> {
        if (c instanceof EndBatchItem end) IdempotencyKeys.eraseNextItem(end.batchKey(), turn);
        Batches.process(c, turn);
      }
      case GlobalListenerCommand c -> GlobalListeners.process(c, turn);
      case Envelope _ -> turn.reject(MISPLACED_ENVELOPE.reason(), MISPLACED_ENVELOPE.message());
      // The command has no effect on the state: only its record in the stream matters.
      case ExportCommand _ -> {}
    }
  }
}
