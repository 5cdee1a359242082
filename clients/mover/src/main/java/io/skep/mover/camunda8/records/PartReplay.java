package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Job;
import io.skep.mover.camunda8.draft.Task;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.Incident;
import io.skep.mover.camunda8.draft.Visit.Wait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Applies the events of what elements have: variables, jobs, tasks, timers, subscriptions and
/// incidents. Those of an element that has ended come late, and count for nothing.
final class PartReplay {
  private final Draft draft;

  /// By the keys of timers and subscriptions, the commands that have named their events.
  private final Map<Long, Long> namedBy = new HashMap<>();

  /// Keys of elements whose work is done.
  private final Set<Long> done = new HashSet<>();

  /// Keys of multi-instance bodies whose output collections have records of their changes.
  private final Set<Long> tellResults = new HashSet<>();

  /// Variable events that precede their element, as in a modification, by the element's key.
  private final Map<Long, List<Event>> early = new HashMap<>();

  PartReplay(Draft draft) {
    this.draft = draft;
  }

  void apply(Event event) {
    long key =
        switch (event.type()) {
          case "VARIABLE" -> event.number("scopeKey");
          case "SIGNAL_SUBSCRIPTION" -> event.number("catchEventInstanceKey");
          case "MULTI_INSTANCE" -> event.key();
          default -> event.number("elementInstanceKey");
        };
    Visit visit = draft.find(key);
    if (visit == null) {
      if (event.is("VARIABLE", "CREATED") || event.is("VARIABLE", "UPDATED"))
        early.computeIfAbsent(key, _ -> new ArrayList<>()).add(event);
      return;
    }
    switch (event.type()) {
      case "VARIABLE" -> variable(visit, event);
      case "JOB" -> job(visit, event);
      case "USER_TASK" -> task(visit, event);
      case "INCIDENT" -> incident(visit, event);
      case "TIMER" -> timer(visit, event);
      case "PROCESS_MESSAGE_SUBSCRIPTION" -> message(visit, event);
      case "SIGNAL_SUBSCRIPTION" -> signal(visit, event);
      case "MULTI_INSTANCE" -> visit.loop.items = event.value().get("inputCollection");
      default -> {}
    }
  }

  void begin(Visit visit) {
    List<Event> events = early.remove(visit.key);
    if (events != null) events.forEach(event -> variable(visit, event));
  }

  private void variable(Visit visit, Event event) {
    // MIGRATED has no value.
    if (!event.intent().equals("CREATED") && !event.intent().equals("UPDATED")) return;
    visit.variables.put(event.text("name"), event.text("value"));
    if (visit.isBody() && event.intent().equals("UPDATED")) tellResults.add(visit.key);
  }

  private void job(Visit visit, Event event) {
    Job before = visit.job != null && visit.job.key() == event.key() ? visit.job : null;
    if (before == null && !event.intent().equals("CREATED")) return;
    Job job =
        new Job(
            event.key(),
            Job.kindOf(event.text("jobKind"), event.text("jobListenerEventType")),
            event.text("type"),
            (int) event.number("retries"),
            event.value().path("priority"),
            event.value().path("customHeaders"),
            before == null ? 0 : before.retryAtMs());
    switch (event.intent()) {
      case "COMPLETED" -> {
        visit.job = null;
        visit.doneJobs.merge(job.kind(), 1, Integer::sum);
        if (job.kind().equals(Job.WORK)) expectProgress(visit);
      }
      case "CANCELED" -> visit.job = null;
      case "FAILED" -> {
        long atMs = event.number("recurringTime");
        visit.job = job.retryingAt(job.retries() > 0 && atMs > event.timeMs() ? atMs : 0);
      }
      case "RECURRED_AFTER_BACKOFF", "TIMED_OUT" -> visit.job = job.retryingAt(0);
      // The element is terminated next, or gets an incident.
      case "ERROR_THROWN" -> {}
      default -> visit.job = job;
    }
  }

  private void task(Visit visit, Event event) {
    Task before = visit.task;
    ObjectNode attributes = Task.attributesOf(event.value());
    var told =
        new Task(
            event.key(),
            before == null ? event.timeMs() : before.createdAtMs(),
            event.number("formKey"),
            event.text("externalFormReference"),
            attributes,
            null);
    Task standing = before == null ? told : before;
    ObjectNode change = standing.change();
    switch (event.intent()) {
      case "CREATED", "ASSIGNED", "UPDATED" -> visit.task = told;
      case "CREATING", "ASSIGNING", "UPDATING", "COMPLETING", "CANCELING" ->
          visit.task = standing.changing(change(event.intent(), event, attributes));
      case "CLAIMING" -> visit.task = standing.changing(change("ASSIGNING", event, attributes));
      case "CORRECTED" -> {
        if (change != null) change.set("to", attributes);
      }
      case "ASSIGNMENT_DENIED", "UPDATE_DENIED", "COMPLETION_DENIED" ->
          visit.task = standing.changing(null);
      case "COMPLETED", "CANCELED" -> {
        visit.task = null;
        if (event.intent().equals("COMPLETED")) expectProgress(visit);
      }
      default -> {}
    }
  }

  private static ObjectNode change(String kind, Event event, ObjectNode attributes) {
    ObjectNode change = Json.object().put("event", kind).put("action", event.text("action"));
    change.set("to", attributes.deepCopy());
    if (event.value().path("variables").isEmpty()) return change;
    if (kind.equals("UPDATING")) change.put("variableScope", "LOCAL");
    return change.set("variables", event.value().path("variables"));
  }

  private static void incident(Visit visit, Event event) {
    if (event.intent().equals("RESOLVED")) visit.incidents.remove(event.key());
    if (!event.intent().equals("CREATED")) return;
    visit.incidents.put(
        event.key(),
        new Incident(
            event.key(),
            event.text("errorType"),
            event.text("errorMessage"),
            event.number("jobKey")));
  }

  private void timer(Visit visit, Event event) {
    // An exporter may leave timers out. Then they are worked out.
    visit.knowsTimers = true;
    switch (event.intent()) {
      case "CREATED", "MIGRATED" ->
          open(visit, event, "timers", "targetElementId")
              .put("dueAt", event.number("dueDate"))
              .put("repetitions", event.number("repetitions"));
      case "TRIGGERED", "CANCELED" -> close(visit, event);
      default -> {}
    }
  }

  private void message(Visit visit, Event event) {
    switch (event.intent()) {
      case "CREATING", "MIGRATED" ->
          open(visit, event, "messages", "elementId")
              .put("name", event.text("messageName"))
              .put("correlationKey", event.text("correlationKey"));
      case "CORRELATED" -> {
        if (event.value().path("interrupting").asBoolean()) close(visit, event);
      }
      case "DELETING", "DELETED" -> close(visit, event);
      default -> {}
    }
  }

  private void signal(Visit visit, Event event) {
    if (event.intent().equals("DELETED")) close(visit, event);
    else open(visit, event, "signals", "catchEventId").put("name", event.text("signalName"));
  }

  private ObjectNode open(Visit visit, Event event, String list, String idField) {
    ObjectNode json = Json.object().put("eventId", event.text(idField));
    visit.waits.put(event.key(), new Wait(list, json));
    namedBy.put(event.key(), event.sourcePosition());
    return json;
  }

  private void close(Visit visit, Event event) {
    visit.waits.remove(event.key());
    namedBy.remove(event.key());
  }

  /// @param ids the new ones by those before
  /// @param command what it has opened or migrated has its new id already
  void migrate(Map<String, String> ids, long command) {
    for (Visit visit : draft.visits())
      visit.waits.forEach(
          (key, wait) -> {
            String id = wait.json().path("eventId").asText();
            if (namedBy.getOrDefault(key, command) != command)
              wait.json().put("eventId", ids.getOrDefault(id, id));
          });
  }

  /// The element has what it waited for, and is left next.
  void expectProgress(Visit visit) {
    done.add(visit.key);
  }

  boolean expectsProgress(Visit visit) {
    return done.contains(visit.key);
  }

  boolean hasToldResult(Visit body) {
    return tellResults.contains(body.key);
  }

  void forget(Visit ended) {
    done.remove(ended.key);
    tellResults.remove(ended.key);
    ended.waits.keySet().forEach(namedBy::remove);
  }
}
