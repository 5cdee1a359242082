package io.skep.domain.engine;

import io.skep.domain.cluster.Destination;
import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.audit.AuditCommand;
import io.skep.domain.engine.backup.BackupCommand;
import io.skep.domain.engine.batch.BatchCommand;
import io.skep.domain.engine.businessid.BusinessIdCommand;
import io.skep.domain.engine.clock.ClockCommand;
import io.skep.domain.engine.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.condition.ConditionCommand;
import io.skep.domain.engine.decision.DecisionCommand;
import io.skep.domain.engine.deployment.DeploymentCommand;
import io.skep.domain.engine.directory.DirectoryCommand;
import io.skep.domain.engine.document.DocumentCommand;
import io.skep.domain.engine.dryrun.DryRun;
import io.skep.domain.engine.element.ElementCommand;
import io.skep.domain.engine.element.adhoc.AdHocCommand;
import io.skep.domain.engine.envelope.Envelope;
import io.skep.domain.engine.erasure.ErasureCommand;
import io.skep.domain.engine.evaluation.EvaluationCommand;
import io.skep.domain.engine.export.ExportCommand;
import io.skep.domain.engine.history.HistoryCommand;
import io.skep.domain.engine.incident.IncidentCommand;
import io.skep.domain.engine.instance.InstanceCommand;
import io.skep.domain.engine.job.JobCommand;
import io.skep.domain.engine.job.JobDecisionCommand;
import io.skep.domain.engine.jobtype.JobTypeCommand;
import io.skep.domain.engine.listener.GlobalListenerCommand;
import io.skep.domain.engine.message.CorrelationCommand;
import io.skep.domain.engine.message.MessageCommand;
import io.skep.domain.engine.outbox.OutboxCommand;
import io.skep.domain.engine.purge.PurgeCommand;
import io.skep.domain.engine.quota.QuotaCommand;
import io.skep.domain.engine.scale.ScaleCommand;
import io.skep.domain.engine.secret.SecretCommand;
import io.skep.domain.engine.setting.SettingCommand;
import io.skep.domain.engine.signal.SignalCommand;
import io.skep.domain.engine.timer.TimerCommand;
import io.skep.domain.engine.trace.ConfigureTracing;
import io.skep.domain.engine.transfer.ImportCommand;
import io.skep.domain.engine.usertask.TaskListenerCommand;
import io.skep.domain.engine.usertask.UserTaskCommand;
import io.skep.domain.engine.variable.VariableCommand;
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
        ConditionCommand,
        ElementCommand,
        AdHocCommand,
        JobCommand,
        JobDecisionCommand,
        JobTypeCommand,
        QuotaCommand,
        TaskListenerCommand,
        UserTaskCommand,
        VariableCommand,
        IncidentCommand,
        MessageCommand,
        CorrelationCommand,
        SignalCommand,
        TimerCommand,
        OutboxCommand,
        ExportCommand,
        ConfigureTracing,
        Envelope,
        ClockCommand,
        SettingCommand,
        ClusterVariableCommand,
        DocumentCommand,
        DirectoryCommand,
        PurgeCommand,
        GlobalListenerCommand,
        BusinessIdCommand,
        BackupCommand,
        ErasureCommand,
        ImportCommand,
        HistoryCommand,
        AuditCommand,
        ScaleCommand {

  /// As bytes, in the state and between members.
  SealedForm<Command> FORM = SealedForm.of(Command.class);

  /// The constant that says what this command is to those who pass it on.
  CommandKind kind();

  /// Its permission, audit entry, behaviour during suspension and size. An envelope has none.
  default CommandRules<Command> rules() {
    return this instanceof Envelope ? CommandRules.NONE : kind().rules();
  }

  /// The command without what may come with it: a name, tenants, permissions, a reference.
  default Command itself() {
    return this;
  }

  @Override
  default Destination destination() {
    return kind().destination(this);
  }
}
