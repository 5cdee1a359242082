package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import io.skep.domain.engine.process.element.Place;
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

/// Events as one reads them: `SERVICE_TASK task ELEMENT_ACTIVATED`.
final class Trace {
  private Trace() {}

  static String line(Event event) {
    return switch (event) {
      case ElementEvent element -> line(element);
      case UserTaskEvent e -> "USER_TASK %s %s".formatted(e.place().element().id(), e.step());
      case NoteEvent _ -> "NOTE " + intent(event, "Note");
      case UserTaskWaiting _ -> "USER_TASK WAITING";
      case TaskDraftSaved _ -> "TASK_DRAFT SAVED";
      case JobEvent job -> "JOB " + job.origin().type() + " " + intent(event, "Job");
      case VariableEvent.VariableCreated created ->
          "VARIABLE " + created.name() + "=" + new String(created.value(), UTF_8) + " CREATED";
      case VariableEvent.VariableUpdated updated ->
          "VARIABLE " + updated.name() + "=" + new String(updated.value(), UTF_8) + " UPDATED";
      case VariableEvent.ItemUpdated updated -> "VARIABLE " + updated.name() + " ITEM_UPDATED";
      case VariableEvent.VariablesSet _ -> "VARIABLES SET";
      case TimerEvent.TimerCreated created -> "TIMER " + timerOf(created) + " CREATED";
      case TimerEvent timer ->
          "TIMER " + timer.place().element().id() + " " + intent(event, "Timer");
      case StartTimerEvent timer ->
          "TIMER "
              + timer.timer().definition().model().element(timer.timer().start().element()).id()
              + " "
              + intent(event, "StartTimer");
      case CompensationEvent compensation ->
          "COMPENSATION "
              + compensation.place().definition().model().element(compensation.event()).id()
              + " "
              + intent(event, "Compensation");
      case ConditionEvent.ConditionsEvaluated _ -> intent(event, "");
      case ConditionEvent.OfSubscription condition ->
          "CONDITION "
              + condition.place().definition().model().element(condition.start().event()).id()
              + " "
              + intent(event, "Condition");
      case IncidentEvent.IncidentCreated created ->
          "INCIDENT " + created.place().element().id() + " " + created.type() + " CREATED";
      case IncidentEvent.IncidentMigrated migrated ->
          "INCIDENT " + migrated.place().element().id() + " " + migrated.type() + " MIGRATED";
      case IncidentEvent.IncidentResolved resolved ->
          "INCIDENT " + resolved.place().element().id() + " " + resolved.type() + " RESOLVED";
      case MessageEvent.MessagePublished(_, var content) ->
          "MESSAGE " + content.name() + " PUBLISHED";
      case MessageEvent.MessageExpired(_, var content) -> "MESSAGE " + content.name() + " EXPIRED";
      case MessageEvent _ -> "MESSAGE_SUBSCRIPTION " + intent(event, "");
      case ProcessSubscriptionEvent subscription ->
          "PROCESS_SUBSCRIPTION " + subscription.start().messageName() + " " + intent(event, "");
      case SignalEvent.SignalBroadcast(_, String name, _, _) -> "SIGNAL " + name + " BROADCAST";
      case SignalEvent _ -> "SIGNAL_" + intent(event, "");
      case DecisionEvent.DecisionEvaluated evaluated ->
          "DECISION " + evaluated.result().decision().id() + " EVALUATED";
      case InstanceEvent _,
          ModificationEvent _,
          DeploymentEvent _,
          DueEvent _,
          OutboxEvent _,
          ClockEvent _,
          ClusterVariableEvent _,
          BackupEvent _,
          ScrubChanged _,
          ReceiptChanged _,
          IdempotencyEvent _,
          HistoryEvent _,
          AuditEvent _,
          ScaleEvent _,
          DocumentEvent _,
          SavedViewEvent _,
          DirectoryEvent _,
          BatchEvent _,
          SettingChanged<?> _,
          JobTypeEvent _,
          QuotaEvent _,
          GuardEvent _,
          StartPauseChanged _,
          BusinessIdEvent _,
          PurgeEvent _ ->
          intent(event, "");
    };
  }

  private static String timerOf(TimerEvent.TimerCreated created) {
    return created.place().definition().model().element(created.start().element()).id();
  }

  private static String line(ElementEvent event) {
    return switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) -> of(place) + " ELEMENT_ACTIVATING";
      case ElementEvent.ElementActivated(Place place) -> of(place) + " ELEMENT_ACTIVATED";
      case ElementEvent.ElementCompleting(Place place) -> of(place) + " ELEMENT_COMPLETING";
      case ElementEvent.ElementCompleted(Place place) -> of(place) + " ELEMENT_COMPLETED";
      case ElementEvent.ElementTerminating(Place place) -> of(place) + " ELEMENT_TERMINATING";
      case ElementEvent.ElementTerminated(Place place) -> of(place) + " ELEMENT_TERMINATED";
      case ElementEvent.FlowTaken taken ->
          "SEQUENCE_FLOW " + taken.flow().id() + " SEQUENCE_FLOW_TAKEN";
      default -> intent(event, "");
    };
  }

  private static String of(Place place) {
    return place.element().type() + " " + place.element().id();
  }

  /// `JobTimedOut` without its subject, in capitals: `TIMED_OUT`.
  private static String intent(Event event, String subject) {
    String name = event.getClass().getSimpleName().substring(subject.length());
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(java.util.Locale.ROOT);
  }
}
