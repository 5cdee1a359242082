package io.skep.domain.search;

import io.skep.domain.engine.Event;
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
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.instance.note.Note;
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
import io.skep.domain.view.Entity;
import org.jspecify.annotations.Nullable;

/// The searchable data that one event changes.
///
/// @param processInstanceKey 0 if it is in none
/// @param tenantId `null` if the event does not say
public record Changed(Entity entity, long processInstanceKey, @Nullable String tenantId) {

  /// Finds what an event changes for searches.
  ///
  /// @return `null` if the event needs no notification
  public static @Nullable Changed by(Event event) {
    return switch (event) {
      case ElementEvent.LifeEvent life -> {
        boolean isRoot = life.place().scopeKey() == 0;
        yield in(isRoot ? Entity.PROCESS_INSTANCE : Entity.ELEMENT_INSTANCE, life.place());
      }
      case JobEvent job -> in(Entity.JOB, job.origin().place());
      case VariableEvent.Assignment variable ->
          new Changed(Entity.VARIABLE, variable.processInstanceKey(), null);
      case IncidentEvent incident -> in(Entity.INCIDENT, incident.place());
      case UserTaskEvent task -> in(Entity.USER_TASK, task.place());
      case ElementEvent.TaskPostponed task -> in(Entity.USER_TASK, task.place());
      case ProcessSubscriptionEvent message -> in(Entity.MESSAGE_SUBSCRIPTION, message.place());
      case DecisionEvaluated(var result, _, Place place) ->
          place == null
              ? new Changed(Entity.DECISION_INSTANCE, 0, result.requirements().tenantId())
              : in(Entity.DECISION_INSTANCE, place);
      case DeploymentEvent.ProcessDeployed(var definition) ->
          new Changed(Entity.PROCESS_DEFINITION, 0, definition.tenantId());
      case DeploymentEvent.ProcessDeleted(var definition, _) ->
          new Changed(Entity.PROCESS_DEFINITION, 0, definition.tenantId());
      case DeploymentEvent.DecisionDeployed(_, var requirements) ->
          new Changed(Entity.DECISION_DEFINITION, 0, requirements.tenantId());
      case DeploymentEvent.DecisionDeleted(_, var requirements) ->
          new Changed(Entity.DECISION_DEFINITION, 0, requirements.tenantId());
      case DeploymentEvent.VersionDeployed(var resource) ->
          new Changed(Entity.DEPLOYED_FILE, 0, resource.tenantId());
      case DeploymentEvent.VersionDeleted(var resource) ->
          new Changed(Entity.DEPLOYED_FILE, 0, resource.tenantId());
      // A promotion or a rollback changes the latest version.
      case SettingChanged<?> setting when setting.value() instanceof Rollouts ->
          new Changed(Entity.PROCESS_DEFINITION, 0, null);
      case InstanceEvent.BusinessIdAssigned assigned ->
          in(Entity.PROCESS_INSTANCE, assigned.place());
      // The people who work on a task follow its notes, and may not be able to read the instance.
      case NoteEvent e ->
          in(e.note().kind() == Note.Kind.TASK ? Entity.USER_TASK : Entity.NOTE, e.instance());
      case HistoryEvent.EndedNoteChanged(_, var instance, _) ->
          new Changed(Entity.NOTE, instance.key(), instance.tenantId());
      case BatchEvent _ -> new Changed(Entity.BATCH_OPERATION, 0, null);
      // These come with an event of the same turn that is handled above.
      case ElementEvent.FlowTaken _,
          ElementEvent.DetailsGiven _,
          ElementEvent.TraceGiven _,
          ElementEvent.SourceNamed _,
          ElementEvent.TaskSummarized _,
          ElementEvent.ProcessCalled _,
          InstanceEvent _,
          ModificationEvent _,
          MessageEvent _,
          TimerEvent _,
          SignalEvent _,
          ConditionEvent _,
          VariableEvent.VariablesSet _ ->
          null;
      // The audit log is not followed.
      case AuditEvent _ -> null;
      // Changes of cluster variables are not followed; a purge changes everything.
      case ClusterVariableEvent _, PurgeEvent _ -> null;
      // No entity shows these. There is no default, so that a new kind of event has to be placed.
      case ElementEvent.Internal _,
          ElementEvent.EventTriggered _,
          ElementEvent.Escalated _,
          DeploymentEvent.ResourcesDeployed _,
          DeploymentEvent.ResourceDeleted _,
          DeploymentEvent.FilesWithheld _,
          DeploymentEvent.StartSubscriptionOpened _,
          DeploymentEvent.StartSubscriptionClosed _,
          DeploymentEvent.DistributionStarted _,
          DeploymentEvent.DistributionAcknowledged _,
          DeploymentEvent.DistributionEnded _,
          CompensationEvent _,
          UserTaskWaiting _,
          TaskDraftSaved _,
          StartTimerEvent _,
          StartPauseChanged _,
          DueEvent _,
          OutboxEvent _,
          ClockEvent _,
          SettingChanged<?> _,
          JobTypeEvent _,
          QuotaEvent _,
          GuardEvent _,
          BusinessIdEvent _,
          BackupEvent _,
          ScrubChanged _,
          ReceiptChanged _,
          IdempotencyEvent _,
          HistoryEvent _,
          DocumentEvent _,
          SavedViewEvent _,
          DirectoryEvent _,
          ScaleEvent _ ->
          null;
    };
  }

  private static Changed in(Entity entity, Place place) {
    return new Changed(entity, place.processInstanceKey(), place.definition().tenantId());
  }
}
