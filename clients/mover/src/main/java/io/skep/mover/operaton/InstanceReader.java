package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.tenantOf;
import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads a root instance with those it has called, for any number of threads.
final class InstanceReader {
  private static final int ATTEMPTS = 5;

  /// One name for both engines, because Operaton keeps the database and the IDs of Camunda 7.
  private static final String SOURCE = "camunda7";

  private final EngineApi api;
  private final Values values;
  private final Function<JsonNode, Definition> definitions;
  private final Evaluator evaluator;
  private final InstantSource clock;
  private final Map<String, JsonNode> jobDefinitions = new ConcurrentHashMap<>();

  /// @param definitions of an item of `/process-instance`
  InstanceReader(
      EngineApi api,
      Values values,
      Function<JsonNode, Definition> definitions,
      Evaluator evaluator,
      InstantSource clock) {
    this.api = api;
    this.values = values;
    this.definitions = definitions;
    this.evaluator = evaluator;
    this.clock = clock;
  }

  /// `null` if it has ended.
  @Nullable Reading read(String id) {
    for (int attempt = 1; ; attempt++) {
      JsonNode instance = api.find("/process-instance/%s", id);
      if (instance == null) return null;
      try {
        var notes = new Notes();
        String tenantId = tenantOf(instance);
        ObjectNode root =
            Json.object().put("formatVersion", 1).put("source", SOURCE).put("tenantId", tenantId);
        if (!text(instance, "caseInstanceId").isEmpty())
          notes.lost("", "The CMMN case that it belongs to, which is not notified when it ends");
        return new Reading(root.setAll(member(instance, tenantId, notes)), notes);
      } catch (Changed e) {
        if (attempt == ATTEMPTS) throw e;
      } catch (Refusal e) {
        // A task or a variable may have ended since it was listed.
        if (attempt == ATTEMPTS || (e.status() != 404 && e.status() != 500)) throw e;
      }
    }
  }

  private ObjectNode member(JsonNode instance, String tenantId, Notes notes) {
    String id = text(instance, "id");
    Definition definition = definitions.apply(instance);
    if (!tenantOf(instance).equals(tenantId))
      throw new ClientException(
          "Expected called instances in the tenant '%s' of their caller, but %s of '%s' is in '%s'"
              .formatted(tenantId, id, definition.processId(), tenantOf(instance)));
    JsonNode told = api.get("/process-instance/%s/activity-instances", id);
    List<Job> jobs = jobs(id);
    var continuations = new HashMap<String, Activity.State>();
    for (Job job : jobs)
      if (job.isContinuation()) continuations.put(job.executionId(), job.state());
    boolean isSuspended = instance.path("suspended").asBoolean();
    var tree = new ActivityTree(told, definition, continuations);
    var member = new Member(id, tenantId, isSuspended, definition, tree, api, evaluator, notes);

    ObjectNode members = tree.root().members;
    members
        .putObject("process")
        .put("id", definition.processId())
        .put("version", definition.version());
    members.put("suspended", isSuspended);
    if (!text(instance, "businessKey").isEmpty())
      members.put("businessId", text(instance, "businessKey"));
    fill(member, jobs);

    if (!isSuspended
        && !ActivityTree.shapeOf(told)
            .equals(ActivityTree.shapeOf(api.get("/process-instance/%s/activity-instances", id))))
      throw new Changed("it keeps advancing");
    return tree.root().toJson();
  }

  private void fill(Member member, List<Job> jobs) {
    List<JsonNode> subscriptions = member.list("/event-subscription");
    subscriptions.sort(Comparator.comparing(each -> text(each, "id"), ActivityTree.BY_AGE));
    List<JsonNode> compensable =
        subscriptions.stream()
            .filter(each -> text(each, "eventType").equals("compensate"))
            .toList();
    subscriptions.removeAll(compensable);
    List<Job> timers = jobs.stream().filter(Job::isTimer).toList();
    var history = new HashMap<String, JsonNode>();
    for (JsonNode told :
        api.list("/history/activity-instance?unfinished=true&processInstanceId=%s", member.id()))
      history.put(text(told, "id"), told);

    Scopes.fill(member, values);
    Tasks.read(member, clock.instant());
    Waits.dateActivities(member, timers, subscriptions);
    date(member, history);
    Waits.read(member, timers, subscriptions);
    Incidents.read(member, jobs);
    Forks.read(member);
    Compensations.read(member, compensable);
    noteSkippedListeners(member);
    Calls.of(member, history, called -> definitions.apply(called).processId())
        .forEach(
            (call, called) ->
                call.members.set("called", member(called, member.tenantId(), member.notes())));
  }

  private List<Job> jobs(String instanceId) {
    var jobs = new ArrayList<Job>();
    for (JsonNode told : api.list("/job?processInstanceId=%s", instanceId)) {
      var job = new Job(told, jobDefinition(text(told, "jobDefinitionId")));
      if (!job.isContinuation() && !job.isTimer())
        throw new ClientException(
            "Expected timers and asynchronous continuations, but job %s is something else, such as a signal on its way. Let it run at the source, and import again"
                .formatted(job.id()));
      jobs.add(job);
    }
    jobs.sort(Comparator.comparing(Job::id, ActivityTree.BY_AGE));
    return jobs;
  }

  private JsonNode jobDefinition(String id) {
    if (id.isEmpty()) return MissingNode.getInstance();
    JsonNode known = jobDefinitions.get(id);
    if (known != null) return known;
    JsonNode told = api.get("/job-definition/%s", id);
    jobDefinitions.put(id, told);
    return told;
  }

  /// Sets start times from the history. Without it, derives them from IDs and from the entities
  /// that were created with an activity.
  private void date(Member member, Map<String, JsonNode> history) {
    for (Activity activity : member.activities().reversed()) {
      JsonNode told = history.get(activity.id);
      if (told != null) activity.startedAt = Times.of(told, "startTime");
      else activity.existedAt(Times.inId(activity.id));
      if (activity.parent != null) activity.parent.existedAt(activity.startedAt);
    }
    Activity root = member.tree().root();
    JsonNode told = api.find("/history/process-instance/%s", member.id());
    if (told != null) {
      root.startedAt = Times.of(told, "startTime");
      if (!text(told, "startUserId").isEmpty())
        root.members.put("startedBy", text(told, "startUserId"));
      return;
    }
    // It has to be the same at each import of the instance, wherever that stands by then.
    root.startedAt = Times.inId(member.id());
    if (root.startedAt == null) member.notes().lost("", "The start time: there is no history");
    else member.notes().workedOut("", "Start times, from the IDs: there is no history");
  }

  /// The engine runs a process' start listeners behind the `asyncBefore` of its start event.
  private static void noteSkippedListeners(Member member) {
    Activity root = member.tree().root();
    boolean hasListeners =
        root.node.tag().all("extensionElements", "executionListeners", "executionListener").stream()
            .anyMatch(listener -> listener.attribute("eventType").equals("start"));
    for (Activity child : root.children)
      if (hasListeners
          && child.state == Activity.State.BEFORE
          && child.node.kind().equals("startEvent"))
        member.notes().lost("", "The start listeners of the process, which have not run yet");
  }
}
