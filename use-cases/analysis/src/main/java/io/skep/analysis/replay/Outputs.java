package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.TriggeredStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds in the engine's events what an instance shows to workers, users and other instances, apart
/// from its path and its variables. The texts have no keys, which differ between runs.
final class Outputs {
  static final String DECISION = "called decision";
  static final String JOB_TYPE = "job type";

  /// A key of the sandbox's only partition.
  private static final Pattern KEY = Pattern.compile("\\b22517998\\d{8}\\b");

  /// Takes the outputs.
  interface Sink {
    /// Adds an output of an element instance; the key is 0 for that of the latest step.
    void add(long elementInstanceKey, String name, String text);
  }

  private final Sandbox sandbox;
  private final Sink sink;

  /// The latest attributes of each user task.
  private final Map<Long, Map<String, String>> tasks = new HashMap<>();

  Outputs(Sandbox sandbox, Sink sink) {
    this.sandbox = sandbox;
    this.sink = sink;
  }

  void apply(Event event, long nowMs) {
    switch (event) {
      case ElementActivating(Place place, _, _) -> addStart(place);
      case JobCreated(JobOrigin job, int retries) -> addJob(job, retries);
      case UserTaskEvent task -> addTask(task);
      case ProcessSubscriptionEvent.SubscriptionOpening(_, long key, var start, _) -> {
        sink.add(key, "message name", quoted(start.messageName()));
        sink.add(key, "correlation key", quoted(start.correlationKey()));
      }
      case SignalEvent.SubscriptionCreated(_, long key, var start, _) ->
          sink.add(key, "signal name", quoted(start.signalName()));
      case SignalEvent.SignalBroadcast signal when signal.key() != Run.SIGNAL_KEY ->
          sink.add(0, "thrown signal", quoted(signal.name()));
      // No search shows a timer that has ended within the command that created it.
      case TimerEvent.TimerCreated(long timerKey, long key, Timer.Start start, Place place)
          when sandbox.state().timers().get(timerKey) != null -> {
        Element timer = place.definition().model().element(start.element());
        sink.add(
            key,
            timer.id().equals(place.element().id()) ? "timer" : "timer '%s'".formatted(timer.id()),
            describe(start, nowMs));
      }
      case DecisionEvent.DecisionEvaluated(var result, _, Place place) when place != null ->
          sink.add(place.key(), DECISION, quoted(result.decision().id()));
      case ElementEvent.Escalated(_, Place place, String code, _) ->
          sink.add(place.key(), "escalation code", quoted(code));
      case ElementEvent.DetailsGiven(long key, var details) ->
          sink.add(key, "business ID", quoted(details.businessId()));
      case IncidentCreated incident ->
          sink.add(incident.elementInstanceKey(), "incident", withoutKeys(incident.message()));
      default -> {}
    }
  }

  private void addStart(Place place) {
    switch (place.element()) {
      case TriggeredStartEvent event ->
          sink.add(
              place.key(),
              "trigger",
              event.trigger().name().toLowerCase(Locale.ROOT) + " " + quoted(event.name()));
      case ConditionStartEvent event ->
          sink.add(place.key(), "trigger", event.condition().condition().text());
      case TimerStartEvent event ->
          sink.add(place.key(), "trigger", event.timer().expression().text());
      case NativeUserTask task -> {
        addBinding(place, task.assignment().form());
        addHeaders(place.key(), "", task.headers());
      }
      case JobTask task ->
          task.linked()
              .forEach(file -> addBinding(place, "binding of a linked resource", file.binding()));
      // Another version tag loads another model, so its effects are compared instead.
      case CallActivity call -> sink.add(place.key(), "binding", call.binding().kind().name());
      case DecisionTask task -> sink.add(place.key(), "binding", task.binding().kind().name());
      case UserJobTask task -> addBinding(place, task.assignment().form());
      default -> {}
    }
  }

  private void addBinding(Place place, Assignment.@Nullable Form form) {
    if (form != null && form.binding() != null) addBinding(place, "form binding", form.binding());
  }

  /// A sandbox has one version of each resource, so its key does not show the binding.
  private void addBinding(Place place, String name, Binding binding) {
    sink.add(place.key(), name, (binding.kind() + " " + binding.versionTag()).strip());
  }

  private void addJob(JobOrigin job, int retries) {
    long key = job.elementInstanceKey();
    String prefix =
        job.kind().isListener() || job.kind().isTaskListener()
            ? job.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + "'s "
            : "";
    sink.add(key, prefix + JOB_TYPE, quoted(job.type()));
    sink.add(key, prefix + "number of retries", Integer.toString(retries));
    sink.add(key, prefix + "job priority", Integer.toString(job.priority()));
    addHeaders(key, prefix, job.headers());
  }

  private void addHeaders(long key, String prefix, JsonObject headers) {
    for (int i = 0; i < headers.size(); i++)
      sink.add(
          key,
          "%sheader '%s'".formatted(prefix, headers.name(i)),
          withoutKeys(new String(headers.value(i), UTF_8)));
  }

  private void addTask(UserTaskEvent event) {
    UserTaskDetails task = event.details();
    var attributes = new LinkedHashMap<String, String>();
    // The assignee of the model comes with a later step.
    if (!task.assignee().isEmpty()) attributes.put("assignee", quoted(task.assignee()));
    attributes.put(
        "list of candidate groups", new String(JsonArray.ofTexts(task.candidateGroups()), UTF_8));
    attributes.put(
        "list of candidate users", new String(JsonArray.ofTexts(task.candidateUsers()), UTF_8));
    attributes.put("due date", quoted(task.dueDate()));
    attributes.put("follow-up date", quoted(task.followUpDate()));
    attributes.put("priority", Integer.toString(task.priority()));
    attributes.put(
        "form",
        quoted(
            task.formKey() > 0 ? withoutKeys(Long.toString(task.formKey())) : task.externalForm()));
    Map<String, String> before = requireNonNullElse(tasks.put(event.key(), attributes), Map.of());
    attributes.forEach(
        (name, text) -> {
          if (!text.equals(before.get(name))) sink.add(event.place().key(), name, text);
        });
  }

  private static String describe(Timer.Start timer, long nowMs) {
    String first = "in " + Duration.ofMillis(timer.dueAtMs() - nowMs);
    if (timer.interval().isEmpty()) return first;
    return "%s, then %s%s"
        .formatted(
            first,
            timer.interval(),
            timer.repetitions() < 0 ? "" : " (%d times)".formatted(timer.repetitions()));
  }

  /// Replaces the key of a form or linked resource by its ID, and other keys by a placeholder.
  private String withoutKeys(String text) {
    return KEY.matcher(text)
        .replaceAll(
            key -> {
              long number = Long.parseLong(key.group());
              DeployedResource resource = sandbox.state().resources().get(number);
              return Matcher.quoteReplacement(resource == null ? "KEY" : resource.id());
            });
  }

  static String quoted(String text) {
    return new String(Json.quote(text), UTF_8);
  }
}
