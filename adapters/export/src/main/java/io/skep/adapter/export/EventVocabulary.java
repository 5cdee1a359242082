package io.skep.adapter.export;

import io.skep.domain.engine.Command;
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
import io.skep.domain.engine.admin.record.RecordContext;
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
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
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
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import io.skep.domain.engine.process.variable.VariableCommand;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.IncidentErrorType;

/// What events are called.
final class EventVocabulary {
  private EventVocabulary() {}

  /// @param context `null` if nothing is known beside the event
  /// @param cause the command that caused it, `null` if it is not known
  /// @return `null` for events that have no name outside
  static Vocabulary of(Event event, RecordContext context, Command cause) {
    return switch (event) {
      case ElementEvent e -> ElementRecordMapper.of(e, context);
      case JobEvent e -> JobRecordMapper.of(e, context, cause);
      case UserTaskEvent e -> UserTaskRecordMapper.of(e, context);
      case VariableEvent e -> variable(e, context, cause);
      case IncidentEvent e -> incident(e, context);
      case MessageEvent e -> MessageVocabulary.of(e);
      case ProcessSubscriptionEvent e -> MessageVocabulary.of(e, context);
      case SignalEvent e -> SignalVocabulary.of(e, context);
      case CompensationEvent e -> CompensationRecordMapper.of(e);
      case ConditionEvent e -> ConditionRecordMapper.of(e);
      case TimerEvent e -> timer(e, context);
      case StartTimerEvent e -> timer(e);
      case StartPauseChanged(String id, String tenantId, boolean isPaused) ->
          new Vocabulary(
              "START_TIMERS",
              isPaused ? "SUSPENDED" : "RESUMED",
              to -> to.text("bpmnProcessId", id).text("tenantId", tenantId));
      case InstanceEvent e -> instance(e, context);
      case ModificationEvent e -> modification(e, context);
      case DeploymentEvent e -> DeploymentRecordMapper.of(e);
      case DecisionEvent e -> DecisionRecordMapper.of(e, context);
      case DirectoryEvent e -> DirectoryRecordMapper.of(e);
      case JobTypeEvent e -> JobTypeRecordMapper.of(e);
      case QuotaEvent _, GuardEvent _ -> null;
      case DueEvent _,
          OutboxEvent _,
          UserTaskWaiting _,
          TaskDraftSaved _,
          NoteEvent _,
          ClockEvent _,
          BackupEvent _,
          ScrubChanged _,
          ReceiptChanged _,
          IdempotencyEvent _,
          HistoryEvent _,
          AuditEvent _,
          ScaleEvent _,
          DocumentEvent _,
          SavedViewEvent _,
          ClusterVariableEvent _,
          PurgeEvent _,
          BatchEvent _,
          BusinessIdEvent _,
          SettingChanged<?> _ ->
          null;
    };
  }

  static void definition(ProcessDefinition definition, JsonLine to) {
    to.text("bpmnProcessId", definition.bpmnProcessId())
        .number("version", definition.version())
        .number("processDefinitionKey", definition.key())
        .text("tenantId", definition.tenantId());
  }

  private static Vocabulary variable(VariableEvent event, RecordContext context, Command cause) {
    return switch (event) {
      case VariableEvent.VariableCreated created -> variable("CREATED", created, context);
      case VariableEvent.VariableUpdated updated -> variable("UPDATED", updated, context);
      // A record has the whole value. The list gets one when its loop hands it on.
      case VariableEvent.ItemUpdated _ -> null;
      case VariableEvent.VariablesSet(_, long scopeKey) ->
          new Vocabulary(
              "VARIABLE_DOCUMENT",
              "UPDATED",
              to -> {
                to.number("scopeKey", scopeKey);
                if (cause instanceof VariableCommand.SetVariables command) document(command, to);
                if (context != null) to.text("tenantId", context.place().definition().tenantId());
              });
    };
  }

  static void document(VariableCommand.SetVariables command, JsonLine to) {
    to.text("updateSemantics", command.local() ? "LOCAL" : "PROPAGATE")
        .json("variables", command.variables());
  }

  private static Vocabulary variable(
      String intent, VariableEvent.Assignment variable, RecordContext context) {
    return new Vocabulary(
        "VARIABLE",
        intent,
        to -> {
          to.text("name", variable.name())
              .text("value", variable.value())
              .number("scopeKey", variable.scopeKey())
              .number("processInstanceKey", variable.processInstanceKey());
          if (context == null) return;
          ProcessDefinition definition = context.place().definition();
          to.number("processDefinitionKey", definition.key())
              .text("bpmnProcessId", definition.bpmnProcessId())
              .text("tenantId", definition.tenantId());
          InstanceRecordMapper.root(context, to);
        });
  }

  private static Vocabulary incident(IncidentEvent event, RecordContext context) {
    return switch (event) {
      case IncidentEvent.IncidentCreated(_, var type, String message, _, _, _, _) ->
          incident("CREATED", IncidentErrorType.of(type), message, event, context);
      case IncidentEvent.IncidentMigrated(_, var type, String message, _, _, _) ->
          incident("MIGRATED", IncidentErrorType.of(type), message, event, context);
      case IncidentEvent.IncidentResolved(_, var type, String message, _, _, _) ->
          incident("RESOLVED", IncidentErrorType.of(type), message, event, context);
    };
  }

  private static Vocabulary incident(
      String intent,
      IncidentErrorType type,
      String message,
      IncidentEvent event,
      RecordContext context) {
    Place place = event.place();
    // A job's error that no event catches has no element of its own in this vocabulary.
    boolean isJobError = type == IncidentErrorType.UNHANDLED_ERROR_EVENT && event.jobKey() != 0;
    String elementId = isJobError ? "NO_CATCH_EVENT_FOUND" : place.element().id();
    return new Vocabulary(
        "INCIDENT",
        intent,
        to -> {
          to.text("errorType", type.name())
              .text("errorMessage", message)
              .text("elementId", elementId)
              .number("elementInstanceKey", event.elementInstanceKey())
              .number("jobKey", event.jobKey() == 0 ? -1 : event.jobKey())
              .number("variableScopeKey", event.elementInstanceKey())
              .number("processInstanceKey", place.processInstanceKey());
          definition(place.definition(), to);
          InstanceRecordMapper.root(context, to);
          InstanceRecordMapper.path(context, to);
        });
  }

  private static Vocabulary timer(StartTimerEvent event) {
    String intent =
        switch (event) {
          case StartTimerEvent.StartTimerCreated _ -> "CREATED";
          case StartTimerEvent.StartTimerTriggered _ -> "TRIGGERED";
          case StartTimerEvent.StartTimerCanceled _ -> "CANCELED";
          case StartTimerEvent.StartTimerPaused _ -> "SUSPENDED";
          case StartTimerEvent.StartTimerResumed _ -> "RESUMED";
        };
    return timer(intent, event.timer().definition(), event.timer().start(), -1, -1, null);
  }

  private static Vocabulary timer(TimerEvent event, RecordContext context) {
    String intent =
        switch (event) {
          case TimerEvent.TimerCreated _ -> "CREATED";
          case TimerEvent.TimerTriggered _ -> "TRIGGERED";
          case TimerEvent.TimerCanceled _ -> "CANCELED";
          case TimerEvent.TimerSuspended _ -> "SUSPENDED";
          case TimerEvent.TimerResumed _ -> "RESUMED";
        };
    Place place = event.place();
    return timer(
        intent,
        place.definition(),
        event.start(),
        event.elementInstanceKey(),
        place.processInstanceKey(),
        context);
  }

  private static Vocabulary timer(
      String intent,
      ProcessDefinition definition,
      Timer.Start start,
      long elementInstanceKey,
      long processInstanceKey,
      RecordContext context) {
    Element target = definition.model().element(start.element());
    return new Vocabulary(
        "TIMER",
        intent,
        to -> {
          to.text("targetElementId", target.id())
              .text("elementType", BpmnElementType.of(target.type()).name())
              .number("dueDate", start.dueAtMs())
              .number("repetitions", start.repetitions())
              .number("elementInstanceKey", elementInstanceKey)
              .number("processInstanceKey", processInstanceKey);
          definition(definition, to);
          InstanceRecordMapper.root(context, to);
        });
  }

  private static Vocabulary instance(InstanceEvent event, RecordContext context) {
    return switch (event) {
      case InstanceEvent.InstanceCreated(
              _,
              long instanceKey,
              var definition,
              var variables,
              var details) ->
          new Vocabulary(
              "PROCESS_INSTANCE_CREATION",
              "CREATED",
              to -> {
                to.number("processInstanceKey", instanceKey)
                    .number("rootProcessInstanceKey", instanceKey);
                definition(definition, to);
                to.json("variables", variables)
                    .texts("tags", details.tags())
                    .text("businessId", details.businessId());
              });
      case InstanceEvent.ResultGiven(long key, var variables) ->
          new Vocabulary(
              "PROCESS_INSTANCE_RESULT",
              "COMPLETED",
              to -> {
                to.number("processInstanceKey", key).json("variables", variables);
                if (context != null) definition(context.place().definition(), to);
                InstanceRecordMapper.details(context, to);
              });
      case InstanceEvent.BusinessIdAssigned(long key, Place place, String businessId) ->
          new Vocabulary(
              "PROCESS_INSTANCE_BUSINESS_ID",
              "ASSIGNED",
              to -> {
                to.number("processInstanceKey", key)
                    .number("rootProcessInstanceKey", key)
                    .text("businessId", businessId);
                definition(place.definition(), to);
              });
      case InstanceEvent.ResultAwaited _, InstanceEvent.InstanceRestarted _ -> null;
    };
  }

  private static Vocabulary modification(ModificationEvent event, RecordContext context) {
    return switch (event) {
      case ModificationEvent.InstanceModified(_, var instructions) ->
          new Vocabulary(
              "PROCESS_INSTANCE_MODIFICATION",
              "MODIFIED",
              to -> {
                InstructionRecordMapper.modification(instructions, to);
                if (context != null) definition(context.place().definition(), to);
                InstanceRecordMapper.root(context, to);
              });
      case ModificationEvent.InstanceMigrated(_, var instructions) ->
          new Vocabulary(
              "PROCESS_INSTANCE_MIGRATION",
              "MIGRATED",
              to -> {
                InstructionRecordMapper.migration(instructions, to);
                if (context != null) definition(context.place().definition(), to);
                InstanceRecordMapper.root(context, to);
              });
    };
  }
}
