package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.Seeds;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.cluster.Routing;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads over three partitions give what the caller's permissions open, and nothing else. `-Dseed=`
/// repeats a run that failed, `-Dseeds=` makes more.
@Tag("slow")
@Tag("access")
class PermittedReadsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 4);

  /// Parts of other answers.
  private static final Set<String> NOT_SEARCHED =
      Set.of("task-entries", "sequence-flows", "event-subscriptions");

  /// Of each kind so many are asked for by their keys, for one seed.
  private static final int BY_KEY = 18;

  private static final Set<String> TASK_WORKER =
      Set.of(
          "USER_TASK READ ASSIGNEE",
          "USER_TASK READ CANDIDATE_USERS",
          "USER_TASK READ CANDIDATE_GROUPS",
          "USER_TASK CLAIM CANDIDATE_USERS",
          "USER_TASK COMPLETE ASSIGNEE");

  /// What an administrator finds.
  private static final Map<Entity, List<JsonNode>> ALL = new LinkedHashMap<>();

  /// Ids by the keys of instances.
  private static final Map<String, String> PROCESSES = new HashMap<>();

  /// What an administrator gets, by path.
  private static final Map<String, Answer> GOT = new HashMap<>();

  @TempDir static Path directory;
  private static BrokerWithCallers broker;
  private static Api admin;
  private static ReadSamples samples;

  @BeforeAll
  static void start() throws Exception {
    broker = new BrokerWithCallers(directory);
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    samples = new ReadSamples(admin);
    for (Entity entity : Entity.values()) {
      if (NOT_SEARCHED.contains(entity.path())) continue;
      ALL.put(entity, admin.search(entity.path(), everything(entity)).items());
      assertFalse(all(entity).isEmpty(), "Expected samples of " + entity);
    }
    for (JsonNode instance : all(Entity.PROCESS_INSTANCE))
      PROCESSES.put(text(instance, "processInstanceKey"), text(instance, "processDefinitionId"));
    assertEquals(
        3,
        PROCESSES.keySet().stream()
            .map(key -> Routing.ofKey(Long.parseLong(key)))
            .distinct()
            .count());
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  @Test
  void shouldFindCountAndGiveWhatIsPermitted() {
    Seeds.of(
        SEEDS,
        random -> {
          // given
          DrawnPermissions drawn = DrawnPermissions.draw(random);
          var reader = new Reader(drawn, broker.as(drawn.caller()));

          // when, then
          for (Entity entity : ALL.keySet()) {
            reader.checkSearch(entity, everything(entity), _ -> true);
            reader.checkKeys(entity, random);
          }
          reader.checkFilters();
          reader.checkStatistics();
          for (JsonNode instance : all(Entity.PROCESS_INSTANCE)) reader.checkTree(instance);
        });
  }

  @Test
  void shouldShowATaskWorkerNothingButOwnTasks() {
    // given
    var drawn = new DrawnPermissions("eve", List.of("sales"), TASK_WORKER);
    var reader = new Reader(drawn, broker.as(drawn.caller()));

    // when, then
    for (Entity entity : ALL.keySet()) {
      reader.checkSearch(entity, everything(entity), _ -> true);
      boolean isTask = entity == Entity.TASK || entity == Entity.USER_TASK;
      if (entity != Entity.AUDIT_LOG)
        assertEquals(isTask, !reader.readable(entity).isEmpty(), entity.path());
    }
    reader.checkKeys(Entity.TASK, new SplittableRandom(0));
    reader.checkFilters();
    assertEquals(404, reader.api.get("tasks/" + Routing.key(2, 999_999)).status());
  }

  @Test
  void shouldSayWhatTheCallerMayDoWithATask() {
    // given
    Api ada = worker("ada");
    Api looker = broker.as(new Caller("ada", Set.of(Role.LOOK), List.of()));

    // when, then
    assertEquals("[\"COMPLETE\"]", actions(ada, "USER_TASK"));
    assertEquals("[\"CLAIM\",\"CLAIM_AND_COMPLETE\"]", actions(ada, "JOB"));
    assertEquals("[]", actions(looker, "USER_TASK"));
    assertEquals(
        "[\"CLAIM\",\"COMPLETE\",\"CLAIM_AND_COMPLETE\",\"UPDATE\"]", actions(admin, "USER_TASK"));
  }

  @Test
  void shouldGiveTheFilesOfATaskToItsPeople() {
    // given
    Api ada = worker("ada");
    String task = "tasks/" + firstTask("USER_TASK");
    String file = addressOf(samples.document);
    String other = addressOf(admin.upload("documents", "file", Map.of("b.txt", "secret")).json());

    // when, then
    assertEquals("for ada", ada.get(task + "/" + file).body());
    assertEquals(403, ada.get(file).status());
    assertEquals(403, ada.get(task + "/" + file.substring(0, file.indexOf('?'))).status());
    assertEquals(403, ada.get(task + "/" + other).status());
    assertEquals(403, worker("eve").get(task + "/" + file).status());
    assertEquals("secret", admin.get(task + "/" + other).body());
  }

  @Test
  void shouldNotRevealTheHashThatWouldOpenADocument() {
    // given
    String id = text(samples.document, "documentId");

    // when
    Answer answer =
        admin.get("tasks/%s/documents/%s?contentHash=00".formatted(firstTask("JOB"), id));

    // then
    assertEquals(404, answer.status());
    assertFalse(answer.body().contains(text(samples.document, "contentHash")), answer.body());
  }

  @Test
  void shouldTakeFilesOnlyForOpenTasksThatTheCallerMayComplete() {
    // given
    String path = "tasks/" + firstTask("USER_TASK") + "/documents";
    JsonNode ended = admin.search("tasks", "{'state':'COMPLETED'}").items().getFirst();
    Map<String, String> file = Map.of("c.txt", "signed");

    // when
    JsonNode reference = worker("ada").upload(path, "file", file).json();

    // then
    assertEquals("signed", admin.get(addressOf(reference)).body());
    assertEquals(403, worker("bob").upload(path, "file", file).status());
    assertEquals(400, worker("ada").upload(path + "?documentId=mine", "file", file).status());
    assertEquals(
        409,
        admin.upload("tasks/" + text(ended, "userTaskKey") + "/documents", "file", file).status());
  }

  /// Refused calls of these tests may add to the audit log.
  private static String everything(Entity entity) {
    return entity == Entity.AUDIT_LOG ? "{'result':'SUCCESS'}" : "{}";
  }

  private static Api worker(String name) {
    return broker.as(new DrawnPermissions(name, List.of(), TASK_WORKER).caller());
  }

  private static String addressOf(JsonNode document) {
    return "documents/%s?contentHash=%s"
        .formatted(text(document, "documentId"), text(document, "contentHash"));
  }

  private static String firstTask(String implementation) {
    return all(Entity.TASK).stream()
        .filter(task -> text(task, "processInstanceKey").equals(samples.firstInstance))
        .filter(task -> text(task, "implementation").equals(implementation))
        .map(task -> text(task, "userTaskKey"))
        .findFirst()
        .orElseThrow();
  }

  private static String actions(Api api, String implementation) {
    String key = firstTask(implementation);
    JsonNode found = api.search("tasks", "{'userTaskKey':'%s'}".formatted(key)).items().getFirst();
    assertEquals(
        found.get("permittedActions"), api.get("tasks/" + key).json().get("permittedActions"));
    return found.get("permittedActions").toString();
  }

  private static List<JsonNode> all(Entity entity) {
    return ALL.get(entity);
  }

  private static String text(JsonNode item, String name) {
    return item.get(name).asText();
  }

  /// Without what depends on who asks.
  private static JsonNode plain(JsonNode item) {
    return item instanceof ObjectNode object ? object.deepCopy().without("permittedActions") : item;
  }

  private static List<JsonNode> plain(List<JsonNode> items) {
    return items.stream().map(PermittedReadsTest::plain).toList();
  }

  /// Compares what one caller gets with the verdicts.
  private record Reader(DrawnPermissions drawn, Api api) {
    boolean reads(Entity entity, JsonNode item) {
      return entity == Entity.AUDIT_LOG
          ? readsEntry(item)
          : drawn.reads(entity.path(), item, PROCESSES);
    }

    private boolean readsEntry(JsonNode entry) {
      String processId = entry.get("processDefinitionId").textValue();
      return drawn.has("AUDIT_LOG READ", text(entry, "category"))
          || (processId != null && drawn.readsInstancesOf(processId))
          || readable(Entity.TASK).stream()
              .anyMatch(task -> task.get("userTaskKey").equals(entry.get("userTaskKey")));
    }

    List<JsonNode> readable(Entity entity) {
      return all(entity).stream().filter(item -> reads(entity, item)).toList();
    }

    void checkSearch(Entity entity, String filter, Predicate<JsonNode> matches) {
      checkPage(
          api.search(entity.path(), filter), readable(entity).stream().filter(matches).toList());
    }

    private static void checkPage(Answer page, List<JsonNode> expected) {
      assertEquals(plain(expected), plain(page.items()), page.call());
      assertEquals(expected.size(), page.json().at("/page/totalItems").asInt(), page.call());
    }

    void checkKeys(Entity entity, SplittableRandom random) {
      var items = new ArrayList<>(all(entity));
      while (items.size() > BY_KEY) items.remove(random.nextInt(items.size()));
      for (JsonNode item : items)
        for (String call : callsOf(entity, item)) checkCall(call, reads(entity, item));
    }

    /// All that its permission opens of one item.
    private static List<String> callsOf(Entity entity, JsonNode item) {
      if (entity == Entity.CLUSTER_VARIABLE)
        return List.of("cluster-variables/global/" + text(item, "name"));
      List<String> ends =
          switch (entity) {
            case JOB,
                MESSAGE_SUBSCRIPTION,
                CORRELATED_MESSAGE_SUBSCRIPTION,
                BATCH_OPERATION_ITEM,
                WAIT_STATE,
                TIMER,
                CAUSE,
                NOTE,
                MESSAGE_START ->
                List.of();
            case PROCESS_INSTANCE ->
                List.of(
                    "",
                    "/sequence-flows",
                    "/statistics/element-instances",
                    "/statistics/wait-states");
            case TASK ->
                List.of(
                    "", "/form", "/documentation", "/effective-variables/search", "/notes/search");
            case USER_TASK ->
                List.of("", "/form", "/variables/search", "/effective-variables/search");
            case PROCESS_DEFINITION -> List.of("", "/xml", "/description", "/form");
            case DECISION_DEFINITION, DECISION_REQUIREMENTS -> List.of("", "/xml");
            case RESOURCE, DEPLOYED_FILE -> List.of("", "/content");
            default -> List.of("");
          };
      return ends.stream()
          .map(end -> entity.path() + "/" + text(item, entity.key().name()) + end)
          .toList();
    }

    private void checkCall(String path, boolean isPermitted) {
      Answer whole = GOT.computeIfAbsent(path, _ -> call(admin, path));
      assertEquals(200, whole.status(), whole::toString);
      Answer answer = call(api, path);
      assertEquals(isPermitted ? 200 : 403, answer.status(), answer::toString);
      if (isPermitted && !answer.body().equals(whole.body()))
        assertEquals(plain(whole.json()), plain(answer.json()), path);
    }

    private static Answer call(Api api, String path) {
      return path.endsWith("/search") ? api.post(path, "{}") : api.get(path);
    }

    /// Filters match the variables of readable items, and reveal nothing about unreadable batches.
    void checkFilters() {
      String third = "[{'name':'number','value':'\\'3\\''}]";
      for (var filter :
          List.of(
              Map.entry(Entity.PROCESS_INSTANCE, "{'variables':%s}".formatted(third)),
              Map.entry(Entity.PROCESS_INSTANCE, "{'incidentElementId':'call'}"),
              Map.entry(Entity.PROCESS_INSTANCE, "{'parentProcessInstanceKey':{'$exists':true}}"),
              Map.entry(Entity.USER_TASK, "{'processInstanceVariables':%s}".formatted(third)),
              Map.entry(Entity.TASK, "{'state':'CREATED','variables':%s}".formatted(third)))) {
        List<JsonNode> found = admin.search(filter.getKey().path(), filter.getValue()).items();
        assertFalse(found.isEmpty(), filter::toString);
        checkSearch(filter.getKey(), filter.getValue(), found::contains);
      }
      checkSearch(Entity.TASK, "{'isForMe':true}", drawn::isFor);
      checkSearch(
          Entity.PROCESS_INSTANCE,
          "{'batchOperationKey':'%s'}".formatted(samples.batchKey),
          instance -> drawn.has("BATCH READ", "*") && text(instance, "state").equals("TERMINATED"));
      checkColumns();
    }

    private void checkColumns() {
      String keys =
          all(Entity.TASK).stream()
              .map(task -> task.get("userTaskKey").toString())
              .collect(joining(","));
      Answer columns =
          api.post("tasks/variables", "{'userTaskKeys':[%s],'names':['number']}".formatted(keys));
      assertEquals(
          readable(Entity.TASK).stream().map(task -> text(task, "userTaskKey")).toList(),
          columns.items().stream().map(seen -> text(seen, "userTaskKey")).toList());
    }

    void checkStatistics() {
      var running = new TreeMap<String, Integer>();
      for (JsonNode instance : readable(Entity.PROCESS_INSTANCE)) {
        if (text(instance, "state").equals("ACTIVE"))
          running.merge(text(instance, "processDefinitionId"), 1, Integer::sum);
      }
      var counted = new TreeMap<String, Integer>();
      for (JsonNode row :
          api.post("process-definitions/statistics/process-instances", "{}").items())
        counted.put(
            text(row, "processDefinitionId"),
            row.get("activeInstancesWithoutIncidentCount").asInt()
                + row.get("activeInstancesWithIncidentCount").asInt());
      assertEquals(running, counted);
      checkAsIfFiltered();
      checkTimes();
    }

    /// The caller gets what an administrator gets who asks for the caller's processes.
    private void checkAsIfFiltered() {
      String ids =
          ReadSamples.PROCESSES.stream()
              .filter(drawn::readsInstancesOf)
              .map(id -> ",'" + id + "'")
              .collect(joining());
      String filter = "{'filter':{'processDefinitionId':{'$in':['none'%s]}}}".formatted(ids);
      var paths =
          new ArrayList<>(
              List.of(
                  "process-definitions/statistics/process-instances-by-version",
                  "process-definitions/statistics/message-subscriptions",
                  "incidents/statistics/process-instances-by-error",
                  "incidents/statistics/process-instances-by-error-pattern",
                  "incidents/statistics/process-instances-by-element",
                  "incidents/statistics/process-instances-by-definition"));
      for (JsonNode process : all(Entity.PROCESS_DEFINITION))
        paths.add(
            "process-definitions/%s/statistics/element-instances"
                .formatted(text(process, "processDefinitionKey")));
      for (String path : paths)
        assertEquals(admin.post(path, filter).json(), api.post(path, "{}").json(), path);
    }

    private void checkTimes() {
      Instant now = Instant.now();
      Duration day = Duration.ofDays(1);
      String period = "'from':'%s','to':'%s'".formatted(now.minus(day), now.plus(day));
      JsonNode buckets =
          api.post("process-definitions/statistics/throughput", "{'filter':{%s}}".formatted(period))
              .json();
      assertEquals(readable(Entity.PROCESS_INSTANCE).size(), sum(buckets, "started"));
      assertEquals(readable(Entity.INCIDENT).size(), sum(buckets, "incidents"));
      for (String id : ReadSamples.PROCESSES) {
        String path = "process-definitions/statistics/durations";
        String body = "{'filter':{%s,'processDefinitionId':'%s'}}".formatted(period, id);
        Answer answer = api.post(path, body);
        if (!drawn.readsInstancesOf(id)) assertEquals(404, answer.status(), answer::toString);
        else
          assertEquals(
              admin.post(path, body).json().get("versions"), answer.json().get("versions"));
      }
    }

    private static int sum(JsonNode buckets, String name) {
      return buckets.findValues(name).stream().mapToInt(JsonNode::asInt).sum();
    }

    /// The caller or the called one may be of a process that cannot be read.
    void checkTree(JsonNode instance) {
      String key = text(instance, "processInstanceKey");
      Answer callers = api.get("process-instances/" + key + "/call-hierarchy");
      Answer incidents = api.post("process-instances/" + key + "/incidents/search", "{}");
      if (!reads(Entity.PROCESS_INSTANCE, instance)) {
        assertEquals(List.of(403, 403), List.of(callers.status(), incidents.status()));
        return;
      }
      String parent = instance.get("parentProcessInstanceKey").textValue();
      boolean seesParent = parent != null && drawn.readsInstancesOf(PROCESSES.get(parent));
      assertEquals(
          seesParent ? List.of(parent, key) : List.of(key),
          callers.json().findValuesAsText("processInstanceKey"));
      checkPage(
          incidents,
          readable(Entity.INCIDENT).stream()
              .filter(
                  incident ->
                      text(incident, "processInstanceKey").equals(key)
                          || text(incident, "rootProcessInstanceKey").equals(key))
              .toList());
    }
  }
}
