package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Job;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Task;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.Incident;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.camunda8.draft.Visit.Wait;
import io.skep.mover.model.Node;
import io.skep.mover.source.Notes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One turn of searches for one process instance. It asks only for what its model can have, and
/// uses only what Camunda's answers have.
final class InstanceSearch {
  /// The searches that came after 8.8.0.
  record Abilities(boolean hasWaitStates, boolean hasCorrelations) {}

  private final Searches searches;
  private final Abilities abilities;
  private final Notes notes;
  private final Draft draft;
  private final Model model;
  private final long key;

  /// Keys of elements whose work is done.
  private final Set<Long> done = new HashSet<>();

  /// When elements have begun to wait, if that was after their start, by their keys.
  private final Map<Long, Long> waitingSinceMs = new HashMap<>();

  private @Nullable Set<String> takenFlows;

  /// @param item the process instance
  InstanceSearch(Searches searches, Abilities abilities, JsonNode item, Model model, Notes notes) {
    this.searches = searches;
    this.abilities = abilities;
    this.model = model;
    this.notes = notes;
    key = item.path("processInstanceKey").asLong();
    draft = new Draft(key, model, Searches.timeOf(item, "startDate"));
    draft.businessId = item.path("businessId").asText("");
    draft.tags = item.path("tags").valueStream().map(JsonNode::asText).sorted().toList();
    draft.isSuspended = item.path("state").asText().equals("SUSPENDED");
  }

  Draft read() {
    var trail = new Trail(searches, key, model);
    trail.replay(draft);
    each("variables", "variableKey", "scopeKey", this::variable);
    each("jobs", "jobKey", "elementInstanceKey", this::job);
    each("incidents", "incidentKey", "elementInstanceKey", InstanceSearch::incident);
    if (isAt("USER_TASK")) each("user-tasks", "userTaskKey", "elementInstanceKey", this::task);
    if (isAt("CALL_ACTIVITY"))
      searches
          .all("process-instances", Searches.where("parentProcessInstanceKey", key))
          .forEach(this::called);
    if (has(node -> node.eventKind().equals("message") || node.kind().equals("receiveTask")))
      each("message-subscriptions", "messageSubscriptionKey", "elementInstanceKey", this::message);
    if (has(InstanceSearch::startsByMessage)) startKey();
    if (abilities.hasWaitStates && has(node -> node.eventKind().equals("timer")))
      for (JsonNode state : searches.all("element-instances/wait-states", ofInstance()))
        SearchedTimers.addTold(draft, state);
    for (Visit visit : draft.visits()) workOut(visit, trail);
    return draft;
  }

  private ObjectNode ofInstance() {
    return Searches.where("processInstanceKey", key);
  }

  private boolean isAt(String type) {
    return draft.visits().stream().anyMatch(visit -> visit.type.equals(type));
  }

  private boolean has(Predicate<Node> wanted) {
    return model.nodes().stream().anyMatch(wanted);
  }

  /// Hands over the items that belong to elements which have not ended, the oldest first.
  private void each(
      String entity, String keyField, String ownerField, BiConsumer<Visit, JsonNode> to) {
    List<JsonNode> items = searches.all(entity, ofInstance());
    items.sort(Comparator.comparingLong(item -> item.path(keyField).asLong()));
    for (JsonNode item : items) {
      Visit visit = draft.find(item.path(ownerField).asLong());
      if (visit != null) to.accept(visit, item);
    }
  }

  private void variable(Visit visit, JsonNode item) {
    JsonNode whole =
        item.path("isTruncated").asBoolean()
            ? searches.api().get("/variables/" + item.path("variableKey").asLong())
            : item;
    visit.variables.put(item.path("name").asText(), whole.path("value").asText());
  }

  private void job(Visit visit, JsonNode item) {
    String kind = Job.kindOf(item.path("kind").asText(""), item.path("listenerEventType").asText());
    String state = item.path("state").asText();
    if (kind.equals(Job.WORK)) waitsSince(visit, Searches.timeOf(item, "creationTime"));
    if (state.equals("COMPLETED")) {
      visit.doneJobs.merge(kind, 1, Integer::sum);
      if (kind.equals(Job.WORK)) done.add(visit.key);
      if (kind.equals("START_LISTENER") || kind.equals("BEFORE_ALL_LISTENER"))
        waitsSince(visit, Searches.timeOf(item, "endTime"));
    } else if (!state.equals("CANCELED")) {
      int retries = item.path("retries").asInt();
      visit.job =
          new Job(
              item.path("jobKey").asLong(),
              kind,
              item.path("type").asText(),
              retries,
              item.path("priority"),
              item.path("customHeaders"),
              0);
      if (state.equals("FAILED") && retries > 0)
        notes.workedOut(
            visit.elementId,
            "The job can be activated immediately: the source does not report its backoff");
    }
  }

  private void waitsSince(Visit visit, long atMs) {
    waitingSinceMs.merge(visit.key, atMs, Math::max);
  }

  private static void incident(Visit visit, JsonNode item) {
    if (item.path("state").asText().equals("RESOLVED")) return;
    var incident =
        new Incident(
            item.path("incidentKey").asLong(),
            item.path("errorType").asText(""),
            item.path("errorMessage").asText(""),
            item.path("jobKey").asLong(-1));
    visit.incidents.put(incident.key(), incident);
  }

  private void task(Visit visit, JsonNode item) {
    String state = item.path("state").asText();
    long createdAtMs = Searches.timeOf(item, "creationDate");
    waitsSince(visit, createdAtMs);
    if (state.equals("COMPLETED")) done.add(visit.key);
    // A task that is a job is listed too, by some versions.
    boolean isJob = visit.job != null && visit.job.kind().equals(Job.WORK);
    if (isJob || state.equals("COMPLETED") || state.equals("CANCELED")) return;
    if (state.equals("COMPLETING"))
      throw Draft.unsettled(
          visit.elementId, "is being completed, with variables that the source does not report");
    ObjectNode attributes = Task.attributesOf(item);
    ObjectNode change = state.endsWith("ING") ? change(state, visit) : null;
    if (change != null && state.equals("ASSIGNING")) restoreAssignee(attributes, change, visit);
    visit.task =
        new Task(
            item.path("userTaskKey").asLong(),
            createdAtMs == 0 ? visit.startedAtMs : createdAtMs,
            item.path("formKey").asLong(-1),
            item.path("externalFormReference").asText(""),
            attributes,
            change);
  }

  /// A search may show the new assignee before the listeners have agreed. The task must still get
  /// its former assignee back if one of them denies the assignment.
  private static void restoreAssignee(ObjectNode attributes, ObjectNode change, Visit visit) {
    if (!attributes.path("assignee").equals(change.at("/to/assignee"))) return;
    // Only the first assignment, which the model makes, has no action.
    if (!change.path("action").asText().isEmpty())
      throw Draft.unsettled(
          visit.elementId,
          "is being assigned, and the source does not report its previous assignee");
    attributes.remove("assignee");
  }

  /// The headers of a listener's job have the task as it is to be.
  private ObjectNode change(String state, Visit visit) {
    ObjectNode change = Json.object().put("event", state);
    if (visit.job == null) {
      if (state.equals("CREATING")) return change;
      throw Draft.unsettled(
          visit.elementId, "is being changed in a way that the source does not report");
    }
    ObjectNode told = Json.object();
    for (var header : visit.job.headers().properties())
      if (header.getKey().startsWith(Job.HEADER))
        told.set(header.getKey().substring(Job.HEADER.length()), header.getValue());
    if (state.equals("UPDATING")
        && told.path("changedAttributes").asText("").contains("\"variables\""))
      throw Draft.unsettled(
          visit.elementId, "is being given variables that the source does not report");
    change.put("action", told.path("action").asText(""));
    return change.set("to", Task.attributesOf(told));
  }

  private void called(JsonNode item) {
    Visit caller = draft.find(item.path("parentElementInstanceKey").asLong());
    if (caller == null) return;
    if (SearchSource.runs(item)) caller.calledKey = item.path("processInstanceKey").asLong();
    else done.add(caller.key);
  }

  private void message(Visit visit, JsonNode item) {
    Node event = model.find(item.path("elementId").asText());
    String state = item.path("messageSubscriptionState").asText();
    if (event == null || state.equals("DELETED")) return;
    if (state.equals("CORRELATED") && event.isInterrupting()) {
      if (event.id().equals(visit.elementId)) done.add(visit.key);
      return;
    }
    ObjectNode json = Json.object().put("eventId", event.id());
    json.put("name", item.path("messageName").asText())
        .set("correlationKey", item.get("correlationKey"));
    visit.waits.put(item.path("messageSubscriptionKey").asLong(), new Wait("messages", json));
  }

  private static boolean startsByMessage(@Nullable Node node) {
    Node around = node == null ? null : node.parent();
    return node != null
        && around != null
        && around.parent() == null
        && node.kind().equals("startEvent")
        && node.eventKind().equals("message");
  }

  private void startKey() {
    if (!abilities.hasCorrelations) {
      notes.lost(
          "",
          "The correlation key of a message that may have started it: the next one starts another");
      return;
    }
    for (JsonNode item : searches.all("correlated-message-subscriptions", ofInstance()))
      if (startsByMessage(model.find(item.path("elementId").asText())))
        draft.startCorrelationKey = item.path("correlationKey").asText("");
  }

  private void workOut(Visit visit, Trail trail) {
    if (!visit.isBody())
      new JoinTokens(model, trail.in(visit), this::takenFlows, notes).addTo(visit);
    visit.state = Stages.of(visit, model, done.contains(visit.key));
    if (visit.state == State.ACTIVE && visit.job == null && done.contains(visit.key))
      throw Draft.unsettled(visit.elementId, "has been triggered but has not completed");
    if (visit.state != State.ACTIVE && visit.job == null)
      notes.workedOut(visit.elementId, "It is %s, by its incident".formatted(visit.state));
    if (!visit.compensable.isEmpty())
      notes.workedOut(
          visit.elementId, "What can be compensated, from the activities that have completed");
    if (visit.state != State.ACTIVE) return;
    SearchedTimers.addCounted(visit, model, trail);
    List<Node> timers = SearchedTimers.untold(visit, model);
    for (Node timer : timers)
      notes.workedOut(timer.id(), "The due date, from the model and the current variables");
    // Timers count from their element's start. The root's start distinguishes it from other
    // imports.
    if (!timers.isEmpty() && visit.scope != null)
      visit.startedAtMs = Math.max(visit.startedAtMs, waitingSinceMs.getOrDefault(visit.key, 0L));
  }

  private Set<String> takenFlows() {
    Set<String> flows = takenFlows;
    if (flows != null) return flows;
    flows = new HashSet<>();
    String path = "/process-instances/%d/sequence-flows".formatted(key);
    for (JsonNode item : searches.api().get(path).path("items"))
      flows.add(item.path("elementId").asText());
    takenFlows = flows;
    return flows;
  }
}
