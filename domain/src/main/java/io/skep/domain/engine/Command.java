package io.skep.domain.engine;

import io.skep.domain.cluster.Destination;
import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.admin.audit.AuditCommand;
import io.skep.domain.engine.admin.backup.BackupCommand;
import io.skep.domain.engine.admin.clock.ClockCommand;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.document.DocumentCommand;
import io.skep.domain.engine.admin.envelope.Envelope;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.history.EndedNoteCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.notification.NotificationCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand;
import io.skep.domain.engine.admin.recovery.RecoveryCommand;
import io.skep.domain.engine.admin.savedview.SavedViewCommand;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.migration.StartLockCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import io.skep.domain.engine.operation.restart.RestartCommand;
import io.skep.domain.engine.operation.transfer.ImportCommand;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.condition.ConditionCommand;
import io.skep.domain.engine.process.decision.DecisionCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.element.ElementCommand;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand;
import io.skep.domain.engine.process.evaluation.EvaluationCommand;
import io.skep.domain.engine.process.incident.IncidentCommand;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobDecisionCommand;
import io.skep.domain.engine.process.job.quota.QuotaCommand;
import io.skep.domain.engine.process.job.secret.SecretCommand;
import io.skep.domain.engine.process.job.type.JobTypeCommand;
import io.skep.domain.engine.process.message.CatchUpCommand;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.MessageMoveCommand;
import io.skep.domain.engine.process.queue.DelayCommand;
import io.skep.domain.engine.process.queue.QueueCommand;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.slot.ParkedCommand;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.usertask.TaskListenerCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand;
import io.skep.domain.engine.process.variable.VariableCommand;
import io.skep.domain.protocol.PartitionRequest;

/// What the engine of a partition can be asked to do. A command may be rejected.
///
/// Commands travel and are kept under the names of their records, which therefore differ from each
/// other and never change. Their components change by the rule of
/// [io.skep.domain.encoding.RecordForm].
public sealed interface Command extends PartitionRequest
    permits DeploymentCommand,
        BatchCommand,
        DecisionCommand,
        DryRun,
        EvaluationCommand,
        SecretCommand,
        InstanceCommand,
        ModificationCommand,
        StartLockCommand,
        ConditionCommand,
        ElementCommand,
        AdHocCommand,
        JobCommand,
        JobDecisionCommand,
        JobTypeCommand,
        QuotaCommand,
        GuardCommand,
        TaskListenerCommand,
        UserTaskCommand,
        VariableCommand,
        IncidentCommand,
        NoteCommand,
        EndedNoteCommand,
        MessageCommand,
        CorrelationCommand,
        CatchUpCommand,
        SignalCommand,
        TimerCommand,
        QueueCommand,
        DelayCommand,
        OutboxCommand,
        ExportCommand,
        ConfigureTracing,
        Envelope,
        ClockCommand,
        SettingCommand,
        ClusterVariableCommand,
        DocumentCommand,
        DirectoryCommand,
        SavedViewCommand,
        NotificationCommand,
        RolloutCommand,
        PurgeCommand,
        GlobalListenerCommand,
        BusinessIdCommand,
        BackupCommand,
        RecoveryCommand,
        ErasureCommand,
        ImportCommand,
        RestartCommand,
        HistoryCommand,
        IdempotencyCommand,
        AuditCommand,
        ScaleCommand,
        SlotCommand,
        MessageMoveCommand,
        ParkedCommand {

  /// What a command adds to its partition. A leader refuses it while there is no room for that.
  enum Adds {
    NOTHING,
    INSTANCES,
    MESSAGES,
    FILES,
    IDENTITY_DATA,
    SAVED_VIEWS,

    /// Such as cluster variables, documents and notes.
    OTHER_STATE
  }

  /// A command that [Engine] runs itself, because it takes several turns or changes the time.
  sealed interface OfEngine
      permits TimerCommand.TriggerDue,
          ElementCommand.ContinueFollowUps,
          QueueCommand.TakeTurns,
          OutboxCommand.ReceiveMessages,
          OutboxCommand.ReceivePiece,
          BatchCommand.ContinueBatches,
          ClockCommand.ResetTime,
          SlotCommand.ReleaseParked {}

  /// As bytes, in the state and between members.
  SealedForm<Command> FORM = SealedForm.of(Command.class);

  /// The constant that says what this command is to those who pass it on.
  CommandKind kind();

  /// Its permission, audit entry, behaviour during suspension and size. An envelope has none.
  default CommandRules<Command> rules() {
    return Envelopes.isWrapped(this) ? CommandRules.NONE : kind().rules();
  }

  /// The command without the context that its sender has attached.
  default Command itself() {
    return this;
  }

  @Override
  default Destination destination() {
    return kind().destination(this);
  }
}
