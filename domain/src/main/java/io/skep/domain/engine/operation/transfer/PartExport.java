package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.lifecycle.DeferredEvents;
import io.skep.domain.engine.process.element.task.TaskModels;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTaskTransition;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Exports the parts of an element instance: its job, user task, incidents, timers and
/// subscriptions.
record PartExport(State state) {

  void write(ElementInstance self, Members out) {
    if (self.partCount() > 0)
      for (PartKind kind : PartKind.values()) write(self, kind, self.parts(kind), out);
    if (self.isActive())
      out.texts(
          "deferredEvents", DeferredEvents.of(self).stream().map(at -> idOf(at, self)).toList());
  }

  private void write(ElementInstance self, PartKind kind, long[] keys, Members out) {
    if (keys.length == 0) return;
    // A switch expression, so that a new kind of part does not compile until it is handled.
    var _ =
        switch (kind) {
          case JOB -> job(self, keys, out);
          case USER_TASK -> out.members("userTask", task(state.userTasks().get(keys[0])));
          case TASK_DRAFT -> out.object("draft", state.userTasks().draft(keys[0]).variables());
          case INCIDENT -> out.list("incidents", each(keys, key -> incident(key, self)));
          case TIMER -> out.list("timers", each(keys, key -> timer(key, self)));
          case MESSAGE_SUBSCRIPTION -> out.list("messages", each(keys, key -> message(key, self)));
          case SIGNAL_SUBSCRIPTION -> out.list("signals", each(keys, key -> signal(key, self)));
          case CONDITION ->
              out.list(
                  "conditions",
                  each(keys, key -> event(state.conditions().get(key).event(), self)));
          case COMPENSATION ->
              out.list(
                  "compensable",
                  each(keys, key -> event(state.compensations().get(key).event(), self)));
        };
  }

  @FunctionalInterface
  private interface Writer {
    /// `null` to leave the part out.
    @Nullable Members of(long key);
  }

  private static List<JsonObject> each(long[] keys, Writer writer) {
    var all = new ArrayList<JsonObject>();
    for (long key : keys) {
      Members part = writer.of(key);
      if (part != null) all.add(part.build());
    }
    return all;
  }

  private static String idOf(int element, ElementInstance in) {
    return in.definition().model().element(element).id();
  }

  private static Members event(int index, ElementInstance holder) {
    return new Members().text("eventId", idOf(index, holder));
  }

  private Members timer(long key, ElementInstance self) {
    Timer.Start start = state.timers().get(key).start();
    Members out = event(start.element(), self);
    if (start.regularAtMs() != 0) out.time("regularAt", start.regularAtMs());
    return out.time("dueAt", start.dueAtMs())
        .number("repetitions", start.repetitions())
        .exactly("interval", start.interval());
  }

  private Members message(long key, ElementInstance self) {
    ProcessSubscription.Start start = state.processSubscriptions().get(key).start();
    return event(start.event(), self)
        .exactly("name", start.messageName())
        .exactly("correlationKey", start.correlationKey());
  }

  private Members signal(long key, ElementInstance self) {
    SignalSubscription.Start start = state.signalSubscriptions().get(key).start();
    return event(start.event(), self).exactly("name", start.signalName());
  }

  /// Returns `null` for a job's incident, which is exported inside the job.
  private @Nullable Members incident(long key, ElementInstance self) {
    IncidentCreated incident = state.incidents().get(key).created();
    if (incident.jobKey() != 0) return null;
    long[] deferred = self.deferredEvents();
    return incident(incident)
        .flag("stopsSteps", self.stoppedBy() == key)
        .flag("defersEvents", deferred.length > 0 && deferred[0] == key);
  }

  private static Members incident(IncidentCreated incident) {
    return new Members()
        .id(incident.key())
        .text("type", incident.type().name())
        .exactly("message", incident.message());
  }

  private Members job(ElementInstance self, long[] keys, Members holder) {
    if (keys.length > 1)
      throw new NotExportable(
          Reason.INVALID_STATE,
          "element '%s' has several jobs: try again when they are done"
              .formatted(self.element().id()));
    Job job = state.jobs().get(keys[0]);
    JobKind kind = job.origin().kind();
    JsonObject headers = job.origin().headers();
    var out =
        new Members()
            .id(job.key())
            .text("kind", kind.name())
            .exactly("type", job.type())
            .text("state", job.state().name())
            .number("retries", job.retries())
            .number("priority", job.priority())
            .json("headers", headers.text())
            .text("leaseToken", job.origin().leaseToken());
    if (job.origin().failures() > 0) out.number("failures", job.origin().failures());
    if (job.origin().timeouts() > 0) out.number("timeouts", job.origin().timeouts());
    if (job.state() == JobState.ACTIVATED)
      out.text("worker", job.worker()).time("deadline", job.dueAtMs());
    else if (job.dueAtMs() != 0) out.time("retryAt", job.dueAtMs());
    if (job.incidentKey() != 0)
      out.members("incident", incident(state.incidents().get(job.incidentKey()).created()));
    if (kind == JobKind.BPMN_ELEMENT && TaskModels.hasDeployedForm(self.element()))
      out.members("form", form(TaskModels.formKeyIn(headers)));
    boolean isCounted = kind == JobKind.END_LISTENER && self.scopeKey() != 0 && !self.isUncounted();
    return holder.flag("counted", isCounted).members("job", out);
  }

  /// `null` if there is none, or it was deleted.
  private @Nullable Members form(long key) {
    DeployedResource form = key > 0 ? state.resources().get(key) : null;
    if (form == null || form.kind() != ResourceKind.FORM) return null;
    return new Members().text("id", form.id()).number("version", form.version());
  }

  private Members task(UserTask task) {
    UserTaskDetails details = task.details();
    var out = new Members().id(task.key());
    if (task.createdAtMs() > 0) out.time("createdAt", task.createdAtMs());
    attributes(details, out)
        .members("form", form(details.formKey()))
        .text("externalForm", details.externalForm());
    return task.waiting() == null ? out : out.members("change", change(task.waiting()));
  }

  private static Members attributes(UserTaskDetails details, Members out) {
    return out.text("assignee", details.assignee())
        .texts("candidateGroups", details.candidateGroups())
        .texts("candidateUsers", details.candidateUsers())
        .text("dueDate", details.dueDate())
        .text("followUpDate", details.followUpDate())
        .number("priority", details.priority());
  }

  private static Members change(UserTaskTransition change) {
    return new Members()
        .text("event", change.event().name().replace("_LISTENER", ""))
        .text("action", change.action())
        .members("to", attributes(change.to(), new Members()))
        .text("assignee", change.assignee())
        .object("variables", change.variables())
        .text("variableScope", change.setting() == null ? null : change.setting().name())
        .number("listener", change.listener())
        .list("globalListeners", change.global().stream().map(PartExport::global).toList());
  }

  private static JsonObject global(GlobalListener listener) {
    return new Members()
        .text("id", listener.id())
        .text("type", listener.type())
        .number("retries", listener.retries())
        .flag("afterNonGlobal", listener.afterOthers())
        .build();
  }
}
