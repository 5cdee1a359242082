package io.skep.domain.engine;

import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.backup.BackupEvent;
import io.skep.domain.engine.admin.clock.ClockEvent;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.admin.directory.DirectoryEvent;
import io.skep.domain.engine.admin.document.DocumentEvent;
import io.skep.domain.engine.admin.erasure.ScrubChanged;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.admin.savedview.SavedViewEvent;
import io.skep.domain.engine.admin.scale.ScaleEvent;
import io.skep.domain.engine.kernel.due.DueEvent;
import io.skep.domain.engine.kernel.outbox.OutboxEvent;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.operation.modification.ModificationEvent;
import io.skep.domain.engine.operation.transfer.receipt.ReceiptChanged;
import io.skep.domain.engine.process.businessid.BusinessIdEvent;
import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.quota.QuotaEvent;
import io.skep.domain.engine.process.job.type.JobTypeEvent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.StartPauseChanged;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import io.skep.domain.engine.process.variable.VariableEvent;

/// A fact. State changes by events alone, and an event carries all that is needed to apply it.
public sealed interface Event
    permits DeploymentEvent,
        BatchEvent,
        DecisionEvent,
        InstanceEvent,
        ModificationEvent,
        ElementEvent,
        JobEvent,
        JobTypeEvent,
        QuotaEvent,
        GuardEvent,
        VariableEvent,
        IncidentEvent,
        NoteEvent,
        MessageEvent,
        ProcessSubscriptionEvent,
        SignalEvent,
        CompensationEvent,
        UserTaskEvent,
        UserTaskWaiting,
        TaskDraftSaved,
        ConditionEvent,
        TimerEvent,
        StartTimerEvent,
        StartPauseChanged,
        DueEvent,
        OutboxEvent,
        ClockEvent,
        ClusterVariableEvent,
        DocumentEvent,
        SavedViewEvent,
        DirectoryEvent,
        SettingChanged,
        BusinessIdEvent,
        BackupEvent,
        ScrubChanged,
        ReceiptChanged,
        HistoryEvent,
        IdempotencyEvent,
        AuditEvent,
        ScaleEvent,
        PurgeEvent {

  /// Of the entity it is about, -1 if there is none.
  long key();
}
