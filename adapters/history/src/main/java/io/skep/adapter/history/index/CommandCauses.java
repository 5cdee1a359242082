package io.skep.adapter.history.index;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.CauseType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Describes the commands of clients as causes. It keeps what determines the effect of a command,
/// and omits what only decides whether it is accepted, such as leases and expected values.
///
/// If a command that is not listed here changes an instance, its cause is [CauseType#UNKNOWN].
final class CommandCauses {
  /// In code points. One more than the engine keeps, so that it cuts the message in the same way.
  private static final int LONGEST_MESSAGE = 10_001;

  private static final Map<Class<?>, BiConsumer<Command, PendingCause>> BY_CLASS = new HashMap<>();

  static {
    addJobs();
    addUserTasks();
    addInterventions();
    on(
        CreateProcessInstance.class,
        (c, to) ->
            to.describe(CauseType.START, c.variables())
                .texts("startElementIds", c.elementIds())
                .texts(
                    "terminateAfterElementIds",
                    c.details() == null ? List.of() : c.details().lastElementIds()));
    on(StartNotification.class, (c, to) -> to.describe(CauseType.START, c.variables()));
    on(RestartProcessInstance.class, CommandCauses::restart);
  }

  private CommandCauses() {}

  static boolean has(Command command) {
    return BY_CLASS.containsKey(command.getClass());
  }

  /// Does nothing for a command that is not listed.
  static void describe(Command command, PendingCause cause) {
    BiConsumer<Command, PendingCause> description = BY_CLASS.get(command.getClass());
    if (description != null) description.accept(command, cause);
  }

  private static <C extends Command> void on(
      Class<C> type, BiConsumer<C, PendingCause> description) {
    BY_CLASS.put(type, (command, cause) -> description.accept(type.cast(command), cause));
  }

  private static void addJobs() {
    on(CompleteJob.class, CommandCauses::complete);
    on(
        FailJob.class,
        (c, to) ->
            to.describe(CauseType.JOB_FAILURE, c.variables())
                .number("retries", c.retries())
                .number("backoffMs", c.backoffMs())
                .text("errorMessage", cut(c.errorMessage())));
    on(
        ThrowError.class,
        (c, to) ->
            to.describe(CauseType.JOB_ERROR, c.variables())
                .text("errorCode", c.errorCode())
                .text("errorMessage", cut(c.errorMessage())));
    on(EndBackoff.class, (_, to) -> to.describe(CauseType.JOB_BACKOFF_END).flag("isManual", true));
    on(UpdateJobRetries.class, (c, to) -> update(JobChanges.NONE.withRetries(c.retries()), to));
    on(UpdateJobTimeout.class, (c, to) -> update(JobChanges.NONE.withTimeout(c.timeoutMs()), to));
    on(
        UpdateJob.class,
        (c, to) -> update(JobChanges.NONE.withRetries(c.retries()).withTimeout(c.timeoutMs()), to));
    on(ChangeJob.class, (c, to) -> update(c.changes(), to));
  }

  private static void addUserTasks() {
    on(
        CompleteUserTask.class,
        (c, to) ->
            to.describe(CauseType.TASK_COMPLETION, c.variables()).text("action", c.action()));
    on(
        AssignUserTask.class,
        (c, to) -> {
          to.describe(CauseType.TASK_ASSIGNMENT)
              .text("action", c.action())
              .flag("allowOverride", c.allowOverride());
          to.taskAttributes = JsonObject.of(List.of("assignee"), List.of(Json.quote(c.assignee())));
        });
    on(
        UpdateUserTask.class,
        (c, to) -> {
          to.describe(CauseType.TASK_UPDATE).text("action", c.action());
          to.taskAttributes = c.changes();
        });
  }

  private static void addInterventions() {
    on(
        SetVariables.class,
        (c, to) -> to.describe(CauseType.VARIABLES, c.variables()).flag("local", c.local()));
    on(
        ResolveIncident.class,
        (c, to) ->
            to.describe(CauseType.INCIDENT_RESOLUTION)
                .flag("withCurrentInputs", c.withCurrentInputs()));
    on(
        ActivateActivities.class,
        (c, to) ->
            activate(c.activities(), c.endsRest(), to.describe(CauseType.AD_HOC_ACTIVATION)));
    on(
        RescheduleTimer.class,
        (c, to) ->
            to.describe(CauseType.TIMER_CHANGE)
                .number("dueAtMs", c.change().dueAtMs())
                .number("shiftMs", c.change().shiftMs()));
    on(ModifyProcessInstance.class, CommandCauses::modify);
    on(
        MigrateProcessInstance.class,
        (c, to) ->
            to.describe(CauseType.MIGRATION)
                .key("targetProcessDefinitionKey", c.targetDefinitionKey())
                .objects(
                    "mappings",
                    c.mappings(),
                    each ->
                        new CauseDetails()
                            .text("sourceElementId", each.sourceId())
                            .text("targetElementId", each.targetId())));
    on(CancelProcessInstance.class, (_, to) -> to.describe(CauseType.CANCELLATION));
    on(SuspendProcessInstance.class, (_, to) -> to.describe(CauseType.SUSPENSION));
    on(ResumeProcessInstance.class, (_, to) -> to.describe(CauseType.RESUMPTION));
    on(
        AssignBusinessId.class,
        (c, to) -> to.describe(CauseType.BUSINESS_ID).text("businessId", c.businessId()));
  }

  private static void complete(CompleteJob command, PendingCause cause) {
    CauseDetails details =
        cause
            .describe(CauseType.JOB_COMPLETION, command.variables())
            .text("businessId", command.businessId());
    JobResult result = command.result();
    if (result == null) return;
    details
        .flag("hasResult", true)
        .flag("denied", result.denied())
        .text("deniedReason", result.deniedReason())
        .flag("isCompletionConditionFulfilled", result.done());
    activate(result.activities(), result.endsRest(), details);
    if (!result.corrections().isEmpty()) cause.taskAttributes = result.corrections();
  }

  private static void activate(List<Activity> activities, boolean endsRest, CauseDetails details) {
    details
        .objects(
            "activities",
            activities,
            each ->
                new CauseDetails().text("elementId", each.elementId()).variables(each.variables()))
        .flag("cancelRemainingInstances", endsRest);
  }

  private static void update(JobChanges changes, PendingCause cause) {
    CauseDetails details = cause.describe(CauseType.JOB_UPDATE);
    if (changes.hasRetries()) details.number("retries", changes.retries());
    if (changes.hasTimeout()) details.number("timeoutMs", changes.timeoutMs());
    if (changes.hasPriority()) details.number("priority", changes.priority());
  }

  private static void modify(ModifyProcessInstance command, PendingCause cause) {
    cause
        .describe(CauseType.MODIFICATION)
        .objects(
            "activations",
            command.activations(),
            each ->
                new CauseDetails()
                    .text("elementId", each.elementId())
                    .key("ancestorKey", each.ancestorKey())
                    .objects("scopes", each.variables(), CommandCauses::scope))
        .keys("terminatedKeys", command.terminations())
        .texts("terminatedElementIds", command.terminatedElementIds())
        .objects(
            "moves",
            command.moves(),
            each ->
                new CauseDetails()
                    .text("sourceElementId", each.sourceId())
                    .key("sourceKey", each.sourceKey())
                    .text("targetElementId", each.targetId())
                    .text("ancestry", each.ancestry() == null ? "" : each.ancestry().name())
                    .key("ancestorKey", each.ancestorKey())
                    .objects("scopes", each.variables(), CommandCauses::scope));
  }

  private static CauseDetails scope(ScopeVariables scope) {
    return new CauseDetails().text("scopeId", scope.scopeId()).variables(scope.variables());
  }

  private static void restart(RestartProcessInstance command, PendingCause cause) {
    cause.targetKey = command.endedInstanceKey();
    cause
        .describe(CauseType.RESTART, command.variables())
        .texts("startElementIds", command.elementIds())
        .text("startEventId", command.start().eventId())
        .text("correlationKey", command.start().correlationKey())
        .variables(command.start().payload());
  }

  private static String cut(String message) {
    boolean isLong = message.codePointCount(0, message.length()) > LONGEST_MESSAGE;
    return isLong ? message.substring(0, message.offsetByCodePoints(0, LONGEST_MESSAGE)) : message;
  }
}
