package io.skep.adapter.export;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.admin.record.RecordContext.Activation;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.JobListenerEventType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Maps job events to records. Each record contains all known fields of the job.
final class JobRecordMapper {
  private static final Activation NONE = new Activation(0, "", 0);

  private final JobOrigin origin;
  private final RecordContext context;
  private final Command cause;
  private final Activation before;

  private JobRecordMapper(JobOrigin origin, RecordContext context, Command cause) {
    this.origin = origin;
    this.context = context;
    this.cause = cause;
    this.before = context == null || context.activation() == null ? NONE : context.activation();
  }

  /// Maps an event to its value type, intent and value.
  ///
  /// @param context `null` if only the event is known
  /// @param cause the command that caused the event, or `null` if it is not known
  /// @return `null` for internal events, which are not exported
  static Vocabulary of(JobEvent event, RecordContext context, Command cause) {
    return new JobRecordMapper(event.origin(), context, cause).of(event);
  }

  private Vocabulary of(JobEvent event) {
    return switch (event) {
      case JobEvent.JobCreated created -> job("CREATED", created.retries());
      case JobEvent.JobActivated activated -> activated(activated);
      case JobEvent.JobCompleted _ -> job("COMPLETED", before, this::completion);
      case JobEvent.JobCanceled _ -> job("CANCELED", before.retries());
      case JobEvent.JobFailed(_, int retries, long againAtMs, String message) ->
          job(
              "FAILED",
              withRetries(retries),
              to -> variables(to.number("recurringTime", againAtMs).text("errorMessage", message)));
      case JobEvent.JobTimedOut _ -> job("TIMED_OUT", before.retries());
      case JobEvent.JobRecurred _ -> job("RECURRED_AFTER_BACKOFF", before.retries());
      case JobEvent.JobYielded _ -> job("YIELDED", before.retries());
      case JobEvent.JobSuspended _ -> job("SUSPENDED", before.retries());
      case JobEvent.JobResumed _ -> job("RESUMED", before.retries());
      case JobEvent.JobErrorThrown(_, String code, String message) ->
          job(
              "ERROR_THROWN",
              before,
              to -> variables(to.text("errorCode", code).text("errorMessage", message)));
      case JobEvent.JobRetriesUpdated updated -> job("RETRIES_UPDATED", updated.retries());
      case JobEvent.JobTimeoutUpdated(_, long deadlineMs) ->
          job(
              "TIMEOUT_UPDATED",
              new Activation(before.retries(), before.worker(), deadlineMs),
              _ -> {});
      case JobEvent.JobPriorityUpdated _ -> job("PRIORITY_UPDATED", before.retries());
      case JobEvent.JobAssigned _ -> job("UPDATED", before, _ -> {});
      case JobEvent.JobBlocked _ -> null;
    };
  }

  private Activation withRetries(int retries) {
    return new Activation(retries, before.worker(), before.deadlineMs());
  }

  private Vocabulary job(String intent, int retries) {
    return job(intent, withRetries(retries), _ -> {});
  }

  private Vocabulary job(String intent, Activation activation, Consumer<JsonLine> more) {
    return new Vocabulary(
        "JOB",
        intent,
        to ->
            more.accept(
                write(activation, to).number("version", origin.place().definition().version())));
  }

  private Vocabulary activated(JobEvent.JobActivated event) {
    var activation = new Activation(before.retries(), event.worker(), event.deadlineMs());
    return new Vocabulary(
        "JOB_BATCH",
        "ACTIVATED",
        to -> {
          to.text("type", origin.type())
              .text("worker", event.worker())
              .number("deadline", event.deadlineMs());
          if (origin.isLeased()) to.flag("withLease", true);
          to.beginArray("jobKeys").item(origin.key()).endArray();
          write(activation, to.beginArray("jobs").beginItem()).endItem().endArray();
        });
  }

  private JsonLine write(Activation activation, JsonLine to) {
    Place place = origin.place();
    to.text("type", origin.type())
        .text("worker", activation.worker())
        .number("retries", activation.retries())
        .number("deadline", activation.deadlineMs() == 0 ? -1 : activation.deadlineMs())
        .text("elementId", place.element().id())
        .text("elementType", BpmnElementType.of(place.element().type()).name())
        .number("elementInstanceKey", origin.elementInstanceKey())
        .number("processInstanceKey", place.processInstanceKey());
    ProcessDefinition definition = place.definition();
    to.text("bpmnProcessId", definition.bpmnProcessId())
        .number("processDefinitionKey", definition.key())
        .number("processDefinitionVersion", definition.version())
        .text("tenantId", definition.tenantId())
        .json("customHeaders", origin.headers())
        .text("jobKind", ApiJobKind.of(origin.kind()).name())
        .text("jobListenerEventType", JobListenerEventType.of(origin.kind()).name());
    to.number("priority", origin.priority());
    lease(origin.leaseToken(), to);
    InstanceRecordMapper.root(context, to);
    InstanceRecordMapper.details(context, origin.key(), to);
    return to;
  }

  private void completion(JsonLine to) {
    variables(to);
    if (cause instanceof CompleteJob command && command.result() != null)
      result(command.result(), origin.kind() == JobKind.AD_HOC_SUB_PROCESS, to);
  }

  /// The command lacks the job's kind, so the result type is inferred from the worker's result.
  static void completion(CompleteJob command, JsonLine to) {
    JobResult result = command.result();
    to.number("jobKey", command.jobKey()).json("variables", command.variables());
    lease(command.leaseToken(), to);
    if (!command.businessId().isEmpty()) to.text("businessId", command.businessId());
    if (result == null) return;
    result(result, !result.activities().isEmpty() || result.done() || result.endsRest(), to);
  }

  static void change(ChangeJob command, JsonLine to) {
    JobChanges changes = command.changes() == null ? JobChanges.NONE : command.changes();
    to.number("jobKey", command.jobKey());
    if (changes.hasRetries()) to.number("retries", changes.retries());
    if (changes.hasTimeout()) to.number("timeout", changes.timeoutMs());
    if (changes.hasPriority()) to.number("priority", changes.priority());
    to.texts("changedAttributes", changed(changes));
    lease(command.leaseToken(), to);
  }

  private static List<String> changed(JobChanges changes) {
    var names = new ArrayList<String>();
    if (changes.hasRetries()) names.add("retries");
    if (changes.hasTimeout()) names.add("timeout");
    if (changes.hasPriority()) names.add("priority");
    return names;
  }

  /// @param token empty if there is no lease, in which case the field is omitted
  static void lease(String token, JsonLine to) {
    if (!token.isEmpty()) to.text("jobLeaseToken", token);
  }

  private static void result(JobResult result, boolean isAdHoc, JsonLine to) {
    var corrections = new JsonLine().begin();
    List<String> corrected = UserTaskRecordMapper.changes(result.corrections(), corrections);
    String activities =
        JsonLine.list(
            result.activities(),
            (activity, line) ->
                line.text("elementId", activity.elementId())
                    .json("variables", activity.variables()));
    var line = new JsonLine().begin();
    line.text("type", isAdHoc ? "AD_HOC_SUB_PROCESS" : "USER_TASK")
        .flag("denied", result.denied())
        .text("deniedReason", result.deniedReason())
        .texts("correctedAttributes", corrected)
        .json("corrections", corrections.endText())
        .json("activateElements", activities)
        .flag("completionConditionFulfilled", result.done())
        .flag("cancelRemainingInstances", result.endsRest());
    to.json("result", line.endText());
  }

  /// Writes the variables that the worker has sent.
  private void variables(JsonLine to) {
    if (cause instanceof JobOutcome outcome) to.json("variables", outcome.variables());
  }
}
