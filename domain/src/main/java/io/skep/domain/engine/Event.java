package io.skep.domain.engine;

import io.skep.domain.engine.audit.AuditEvent;
import io.skep.domain.engine.backup.BackupEvent;
import io.skep.domain.engine.batch.BatchEvent;
import io.skep.domain.engine.businessid.BusinessIdEvent;
import io.skep.domain.engine.clock.ClockEvent;
import io.skep.domain.engine.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.compensation.CompensationEvent;
import io.skep.domain.engine.condition.ConditionEvent;
import io.skep.domain.engine.decision.DecisionEvent;
import io.skep.domain.engine.deployment.DeploymentEvent;
import io.skep.domain.engine.directory.DirectoryEvent;
import io.skep.domain.engine.document.DocumentEvent;
import io.skep.domain.engine.element.ElementEvent;
import io.skep.domain.engine.erasure.ScrubChanged;
import io.skep.domain.engine.history.HistoryEvent;
import io.skep.domain.engine.incident.IncidentEvent;
import io.skep.domain.engine.instance.InstanceEvent;
import io.skep.domain.engine.job.JobEvent;
import io.skep.domain.engine.jobtype.JobTypeEvent;
import io.skep.domain.engine.message.MessageEvent;
import io.skep.domain.engine.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.outbox.OutboxEvent;
import io.skep.domain.engine.purge.PurgeEvent;
import io.skep.domain.engine.quota.QuotaEvent;
import io.skep.domain.engine.scale.ScaleEvent;
import io.skep.domain.engine.setting.SettingChanged;
import io.skep.domain.engine.signal.SignalEvent;
import io.skep.domain.engine.timer.DueEvent;
import io.skep.domain.engine.timer.StartPauseChanged;
import io.skep.domain.engine.timer.StartTimerEvent;
import io.skep.domain.engine.timer.TimerEvent;
import io.skep.domain.engine.transfer.ReceiptChanged;
import io.skep.domain.engine.usertask.TaskDraftSaved;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.engine.usertask.UserTaskWaiting;
import io.skep.domain.engine.variable.VariableEvent;

/// A fact. State changes by events alone, and an event carries all that is needed to apply it.
public sealed interface Event
    permits DeploymentEvent,
        BatchEvent,
        DecisionEvent,
        InstanceEvent,
        ElementEvent,
        JobEvent,
        JobTypeEvent,
        QuotaEvent,
        VariableEvent,
        IncidentEvent,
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
        DirectoryEvent,
        SettingChanged,
        BusinessIdEvent,
        BackupEvent,
        ScrubChanged,
        ReceiptChanged,
        HistoryEvent,
        AuditEvent,
        ScaleEvent,
        PurgeEvent {

  /// Of the entity it is about, -1 if there is none.
  long key();
}
