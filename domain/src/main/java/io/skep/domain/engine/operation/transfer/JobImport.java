package io.skep.domain.engine.operation.transfer;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.TaskModels;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Installs the job of an imported element in its given state. Omitted values, such as the type and
/// the retries, come from the model.
final class JobImport {
  private static final List<JobState> STATES = List.of(JobState.values());

  private final Installation in;
  private final Turn turn;

  JobImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  void install(Imported it) {
    Given given = it.given.get("job");
    List<JobKind> possible = kindsOf(it);
    if (given.isAbsent() && !isMissing(it)) return;
    if (possible.isEmpty()) {
      given.fault("Expected no job in an element of this type and state, but there is one");
      given.skip();
      return;
    }
    JobKind named = given.get("kind").oneOf(possible);
    JobKind kind = named == null ? possible.getFirst() : named;
    Listener work = workOf(kind, given, it);
    String type = type(given.get("type"), work, it);
    if (type != null && type.isBlank() && !in.isExact)
      given.get("type").expected("a valid job type");
    Integer retries = number(given.get("retries"), work == null ? null : work.retries(), it);
    JsonObject headers = headers(given, kind, work, it);
    if (type == null || retries == null || headers == null) {
      given.skip();
      return;
    }
    var origin = new JobOrigin(turn.nextKey(), type, it.place, details(given, kind, headers, it));
    if (!turn.replays(Replayed.UNCOUNTED_JOB_TIMEOUTS))
      origin = origin.withTimeouts(given.get("timeouts").integer(0, 0, Integer.MAX_VALUE));
    turn.append(new JobEvent.JobCreated(origin, retries));
    in.findings.name(NewKey.Kind.JOB, given, origin.key());
    become(given, origin, retries, it);
  }

  private boolean isMissing(Imported it) {
    if (in.isExact || it.stage != Stage.ACTIVE || in.steps.ends(it) || it.self().endedBy() >= 0)
      return false;
    if (it.container.work() == null)
      return it.element() instanceof JobTask || it.element() instanceof UserJobTask;
    return it.self().isEmpty()
        && !it.self().iterations().ends()
        && it.given.get("incidents").items().isEmpty();
  }

  /// The kinds of jobs that an element can have in its state, the usual one first.
  private List<JobKind> kindsOf(Imported it) {
    Element element = it.element();
    UserTask task = taskOf(it);
    if (task != null) return task.waiting() == null ? List.of() : List.of(task.waiting().event());
    boolean isChosen = it.container.work() != null;
    return switch (it.stage) {
      case ACTIVATING -> List.of(element.firstListenerKind());
      case ACTIVE -> {
        if (isChosen) yield List.of(JobKind.AD_HOC_SUB_PROCESS);
        boolean isWork = element instanceof JobTask || element instanceof UserJobTask;
        yield isWork ? List.of(JobKind.BPMN_ELEMENT) : List.of();
      }
      case COMPLETING ->
          isChosen
              ? List.of(JobKind.END_LISTENER, JobKind.AD_HOC_SUB_PROCESS)
              : List.of(JobKind.END_LISTENER);
      case TERMINATING -> it.isProcess() ? List.of(JobKind.CANCEL_LISTENER) : List.of();
      case BEFORE, DONE, AFTER -> List.of();
    };
  }

  private @Nullable UserTask taskOf(Imported it) {
    long key = it.self().part(PartKind.USER_TASK);
    return key == 0 ? null : turn.state().userTasks().get(key);
  }

  /// Returns the model's definition of the job, or `null` if it has none.
  private @Nullable Listener workOf(JobKind kind, Given given, Imported it) {
    if (kind.isListener()) return reach(kind, given, it);
    UserTask task = taskOf(it);
    if (task != null) return TaskListeners.asked(task, requireNonNull(task.waiting()));
    if (kind == JobKind.AD_HOC_SUB_PROCESS) return it.container.work();
    return switch (it.element()) {
      case JobTask work -> new Listener(kind, work.jobType(), work.retries(), work.headers());
      default ->
          new Listener(
              kind, StaticText.string(UserJobTask.JOB_TYPE), StaticText.of("1"), Turn.nothing());
    };
  }

  /// Returns the execution listener of a job. Derives the element's position if the input omits it.
  private @Nullable Listener reach(JobKind kind, Given given, Imported it) {
    List<Listener> listeners = it.element().node().listeners();
    int at = it.self().listener();
    boolean isCounted = kind == JobKind.END_LISTENER && it.given.get("counted").flag();
    if (kind == JobKind.END_LISTENER && !it.isProcess() && !isCounted && !it.self().isUncounted())
      turn.append(new ElementEvent.CountDeferred(it.key()));
    if (at < 0 && !in.isExact) {
      at = placeOf(listeners, kind, given.get("type").text(""));
      if (at < 0) {
        given.fault("Expected the job of a listener, but the model has no such %s", kind);
        return null;
      }
      it.given.get("listener").workedOut(at + ", by the kind and type of the job");
      turn.append(new ElementEvent.ListenerReached(it.key(), at));
    }
    return at >= 0 && at < listeners.size() ? listeners.get(at) : null;
  }

  /// The first listener of a kind with this job type, or else the first whose type an expression
  /// gives; -1 if there is none.
  ///
  /// @param type empty for any
  static int placeOf(List<Listener> listeners, JobKind kind, String type) {
    int evaluated = -1;
    for (int i = 0; i < listeners.size(); i++) {
      Listener listener = listeners.get(i);
      if (listener.kind() != kind) continue;
      if (type.isEmpty() || listener.jobType().text().equals(type)) return i;
      if (evaluated < 0 && !(listener.jobType() instanceof StaticText)) evaluated = i;
    }
    return evaluated;
  }

  private @Nullable String type(Given given, @Nullable Listener work, Imported it) {
    if (work != null)
      return EventImport.text(given, it, () -> Extraction.text(it.self(), work.jobType(), turn));
    if (given.isAbsent()) given.expected("the job's type");
    return given.isAbsent() ? null : given.text("");
  }

  private @Nullable Integer number(Given given, @Nullable Expression ofModel, Imported it) {
    if (!given.isAbsent()) return given.integer(0, Integer.MIN_VALUE, Integer.MAX_VALUE);
    if (ofModel == null) {
      given.expected("a number");
      return null;
    }
    Integer number = it.evaluated(given, Extraction.number(it.self(), ofModel, turn));
    if (number != null) given.workedOut(number + ", from the model");
    return number;
  }

  private @Nullable JsonObject headers(
      Given job, JobKind kind, @Nullable Listener work, Imported it) {
    Given given = job.get("headers");
    JsonObject headers = checked(given);
    UserTask task = taskOf(it);
    // The headers contain the task's key, so they are rebuilt.
    if (task != null) return TaskListeners.headers(task, requireNonNull(task.waiting()));
    if (given.isAbsent() && work != null) {
      headers = work.headers();
      if (!headers.isEmpty()) given.workedOut("those of the model");
    }
    if (kind != JobKind.BPMN_ELEMENT) return headers;
    if (it.element() instanceof JobTask worked) {
      if (worked.linked().isEmpty()) return headers;
      given.workedOut("the keys of linked resources, from the model");
      return it.evaluated(given, TaskModels.withLinkedFiles(headers, it.self(), turn));
    }
    if (given.isAbsent()) {
      given.workedOut("the task's assignment, dates and form, from the model");
      headers = it.evaluated(given, TaskModels.jobHeaders(it.self(), turn));
    }
    return headers == null ? null : withForm(headers, job.get("form"), given.isAbsent(), it);
  }

  private static JsonObject checked(Given given) {
    JsonObject headers = given.object();
    try {
      for (int i = 0; i < headers.size(); i++) {
        var _ = Json.unquote(headers.value(i));
      }
      var _ = UserJobTask.peopleOf(headers);
      return headers;
    } catch (JsonSyntaxException e) {
      given.expected("an object of strings, with candidates as JSON lists in them");
      return JsonObject.empty();
    }
  }

  private @Nullable JsonObject withForm(
      JsonObject headers, Given form, boolean areOfModel, Imported it) {
    if (!form.isAbsent())
      return TaskModels.withFormKey(
          headers, Lookups.form(form, it.place.definition().tenantId(), turn));
    if (areOfModel || !TaskModels.hasDeployedForm(it.element())) return headers;
    Long key = it.evaluated(form, TaskModels.formKey(it.self(), turn));
    form.workedOut("the model's");
    return key == null ? null : TaskModels.withFormKey(headers, key);
  }

  private JobOrigin.@Nullable Details details(
      Given given, JobKind kind, JsonObject headers, Imported it) {
    JobTask task =
        kind == JobKind.BPMN_ELEMENT && it.element() instanceof JobTask worked ? worked : null;
    Given priority = given.get("priority");
    Integer first =
        task != null && task.priority() != null
            ? number(priority, task.priority(), it)
            : Integer.valueOf(priority.integer(0, Integer.MIN_VALUE, Integer.MAX_VALUE));
    int rank = first == null ? 0 : first;
    long lease = lease(given.get("leaseToken"));
    boolean areOfTask = task != null && task.headers().equals(headers);
    int failures = given.get("failures").integer(0, 0, Integer.MAX_VALUE - 1);
    if (areOfTask && rank == 0 && lease == 0 && failures == 0) return null;
    return new JobOrigin.Details(kind, areOfTask ? null : headers, rank, lease, failures);
  }

  private static long lease(Given given) {
    String token = given.text("");
    if (token.matches("[0-9a-f]{16}")) return HexFormat.fromHexDigitsToLong(token);
    if (!token.isEmpty()) given.expected("a Skep lease token, which has 16 hexadecimal digits");
    return 0;
  }

  private void become(Given given, JobOrigin origin, int retries, Imported it) {
    Given incident = given.get("incident");
    JobState state = given.get("state").oneOf(STATES);
    if (state == null) {
      boolean isFailed = retries <= 0 || !incident.isAbsent() || given.has("retryAt");
      state = given.has("deadline") ? JobState.ACTIVATED : JobState.ACTIVATABLE;
      if (isFailed) state = JobState.FAILED;
    }
    String worker = given.get("worker").text("");
    String message = IncidentImport.messageOf(incident, origin.key());
    IncidentType usual = Jobs.noRetries(origin.kind());
    boolean hasIncident = !incident.isAbsent();
    switch (state) {
      case ACTIVATABLE -> {}
      case ACTIVATED ->
          turn.append(new JobEvent.JobActivated(origin, worker, dueAt(given.get("deadline"))));
      case ERROR_THROWN -> {
        turn.append(new JobEvent.JobErrorThrown(origin, "", hasIncident ? message : ""));
        usual = IncidentType.UNHANDLED_ERROR_EVENT;
      }
      case FAILED -> {
        if (retries > 0 && !hasIncident) {
          turn.append(new JobEvent.JobFailed(origin, retries, dueAt(given.get("retryAt")), ""));
          return;
        }
        // A backoff is ignored if the job has an incident.
        var _ = given.get("retryAt").time(0);
        if (!hasIncident) incident.workedOut("an incident, since the job has no retries");
        hasIncident = true;
        if (retries > 0) turn.append(new JobEvent.JobBlocked(origin));
        else turn.append(new JobEvent.JobFailed(origin, retries, 0, message));
      }
    }
    if (hasIncident && (state == JobState.ACTIVATABLE || state == JobState.ACTIVATED))
      incident.fault("Expected a job with an incident to have failed, but it is %s", state);
    else if (hasIncident) IncidentImport.raise(incident, it, usual, origin.key(), in);
  }

  private static long dueAt(Given given) {
    long ms = given.time(0);
    if (ms <= 0) given.expected("a time after 1970");
    return Math.max(1, ms);
  }
}
