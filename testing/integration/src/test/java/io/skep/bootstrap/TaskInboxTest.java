package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The summaries, user names and postponements of tasks, for clerks with the role `task-worker`.
@Tag("slow")
@Tag("access")
class TaskInboxTest {
  private static final String NATIVE = "<zeebe:userTask/>";

  @TempDir static Path directory;
  private static BrokerWithPasswords broker;

  @BeforeAll
  static void start() {
    broker =
        new BrokerWithPasswords(
            directory, "skep.personalData.variables=iban*", "zeebe.clock.controlled=true");
    run("POST /v2/tenants", "{'tenantId':'other','name':'Other'}");
    run("POST /v2/groups", "{'groupId':'clerks','name':'Clerks'}");
    createUser("kim", "Kim Lee", "task-worker", "%3Cdefault%3E");
    createUser("lea", "Lea Kimmel", "work", "%3Cdefault%3E");
    createUser("joakim", "Joakim Berg", "task-worker", "other");
    run("PUT /v2/groups/clerks/users/kim", "");
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static void run(String call, String body) {
    Answer answer = broker.send("root", call, body);
    assertEquals(2, answer.status() / 100, answer::toString);
  }

  private static void createUser(String username, String name, String role, String tenant) {
    run(
        "POST /v2/users",
        "{'username':'%s','name':'%s','password':'%s'}"
            .formatted(username, name, BrokerWithPasswords.PASSWORD));
    run("PUT /v2/roles/%s/users/%s".formatted(role, username), "");
    run("PUT /v2/tenants/%s/users/%s".formatted(tenant, username), "");
  }

  private static void deploy(String processId, String kind, String summary) {
    String task =
        "<userTask id='task'><extensionElements>%s<zeebe:assignmentDefinition candidateGroups='clerks' candidateUsers='lea,joakim'/><zeebe:properties><zeebe:property name='skep.summary' value='%s'/></zeebe:properties></extensionElements></userTask>"
            .formatted(kind, summary);
    broker.deploy("root", "<default>", processId, task).json();
  }

  /// Returns the new instance's task, as `root` sees it.
  private static JsonNode start(String processId, String variables) {
    String body =
        "{'processDefinitionId':'%s','tenantId':'<default>','variables':%s}"
            .formatted(processId, variables);
    String key =
        broker
            .send("root", "POST /v2/process-instances", body)
            .json()
            .get("processInstanceKey")
            .asText();
    return search("root", processId, "'processInstanceKey':'%s'".formatted(key)).getFirst();
  }

  private static List<JsonNode> search(String user, String processId, String filter) {
    String body = "{'filter':{'processDefinitionId':'%s',%s}}".formatted(processId, filter);
    return broker.send(user, "POST /v2/tasks/search", body).items();
  }

  private static List<String> summaries(String user, String processId, String filter) {
    return search(user, processId, filter).stream()
        .map(task -> task.get("summary").asText())
        .toList();
  }

  private static String path(JsonNode task) {
    return "/v2/tasks/" + task.get("userTaskKey").asText();
  }

  @Test
  void shouldFindTasksOfBothKindsByTheirCurrentSummaries() {
    for (String kind : List.of(NATIVE, "")) {
      // given
      String process = kind.isEmpty() ? "job" : "native";
      deploy(process, kind, "=supplier");
      JsonNode task = start(process, "{'supplier':'Acme'}");
      start(process, "{'supplier':'Globex'}");
      assertEquals(
          List.of("Acme"), summaries("kim", process, "'summary':{'$containsIgnoreCase':'acm'}"));

      // when
      run(
          "PUT /v2/element-instances/%s/variables"
              .formatted(task.get("processInstanceKey").asText()),
          "{'variables':{'supplier':'Initech'}}");
      run("POST " + path(task) + "/completion", "{'variables':{'supplier':'Entered'}}");

      // then
      assertEquals(List.of("Initech"), summaries("kim", process, "'state':'COMPLETED'"));
    }
  }

  @Test
  void shouldNeitherShowNorFindAMaskedValueThroughASummary() {
    // given
    deploy("pay", NATIVE, "=if isPrivate then ibanOfPayee + suffix else payee");
    JsonNode hidden = start("pay", "{'isPrivate':true,'ibanOfPayee':'DE02','suffix':''}");
    JsonNode failed = start("pay", "{'isPrivate':true,'ibanOfPayee':'DE02','suffix':1}");
    start("pay", "{'isPrivate':false,'ibanOfPayee':'DE02','payee':'Dedalus'}");
    assertEquals("DE02", hidden.get("summary").asText());
    assertTrue(failed.get("summaryError").asText().contains("DE02"), failed::toString);

    // then
    for (JsonNode task : List.of(hidden, failed)) {
      JsonNode seen = broker.send("kim", "GET " + path(task), "").json();
      assertEquals("[masked]", seen.get("summary").asText());
      assertTrue(seen.get("summaryError").isNull(), seen::toString);
    }
    for (String filter :
        List.of(
            "'summary':{'$containsIgnoreCase':'de'}",
            "'summary':{'$neq':'DE02'}",
            "'summaryError':{'$exists':false}",
            "'$or':[{'summary':{'$like':'D*'}},{'summaryError':{'$like':'*DE02*'}}]"))
      assertEquals(List.of("Dedalus"), summaries("kim", "pay", filter), filter);
    assertEquals(2, search("root", "pay", "'summary':{'$containsIgnoreCase':'de'}").size());
    for (String other : List.of("user-tasks", "element-instances", "jobs", "audit-logs")) {
      String body = broker.send("root", "POST /v2/%s/search".formatted(other), "{}").body();
      assertFalse(body.contains("DE02"), body);
    }
  }

  @Test
  void shouldGiveAnImportedTaskItsSummary() {
    // given
    deploy("moved", "", "=supplier");
    String instance = start("moved", "{'supplier':'Acme'}").get("processInstanceKey").asText();
    String file =
        broker
            .send("root", "GET /v2/process-instances/%s/export".formatted(instance), "")
            .json()
            .toString();

    // when
    Answer imported =
        broker.send(
            "root", "POST /v2/process-instances/import", "{'instances':[%s]}".formatted(file));

    // then
    assertEquals(
        List.of("Acme", "Acme"),
        summaries("kim", "moved", "'state':'CREATED'"),
        imported::toString);
  }

  @Test
  void shouldEraseAnInstanceByAValueThatOnlyItsSummaryHas() throws Exception {
    // given
    deploy("hire", NATIVE, "=first + last");
    run("POST " + path(start("hire", "{'first':'Ada ','last':'Lovelace'}")) + "/completion", "{}");

    // when
    JsonNode erasure =
        broker
            .send("root", "POST /v2/process-instances/erasure", "{'values':['Ada Lovelace']}")
            .json();

    // then
    assertEquals(1, erasure.get("erasedInstances").asInt(), erasure::toString);
    Await.within(Duration.ofMinutes(2))
        .every(100)
        .until("the erasure", () -> search("root", "hire", "'state':'COMPLETED'").isEmpty());
  }

  @Test
  void shouldNameTheAuthorsOfNotesToAClerk() {
    // given
    deploy("noted", NATIVE, "Noted");
    String notes = "POST " + path(start("noted", "{}")) + "/notes";
    for (String author : List.of("lea", "root"))
      broker.send(author, notes, "{'text':'Call'}").json();

    // when
    JsonNode page = broker.send("kim", notes + "/search", "{}").json();

    // then: root has no display name
    assertEquals(List.of("Lea Kimmel", "null"), page.findValuesAsText("authorName"));
  }

  @Test
  void shouldNameOnlyTheUsersThatACallerNeeds() {
    // given
    deploy("named", NATIVE, "Named");

    // when
    JsonNode task = broker.send("kim", "GET " + path(start("named", "{}")), "").json();

    // then: joakim is a candidate too, but of another tenant
    assertEquals("{\"lea\":\"Lea Kimmel\"}", task.get("userNames").toString());
    assertEquals(403, broker.send("kim", "GET /v2/task-assignees", "").status());
    assertEquals(400, broker.send("lea", "GET /v2/task-assignees?name=kim", "").status());
    assertEquals(
        List.of("Kim Lee", "Lea Kimmel"),
        broker.send("lea", "GET /v2/task-assignees?text=KIM", "").json().findValuesAsText("name"));
  }

  @Test
  void shouldLetAClerkPostponeTheirOwnTaskUntilTheEnginesClockReachesTheDate() {
    // given
    deploy("later", NATIVE, "Later");
    JsonNode task = start("later", "{}");
    String key = task.get("userTaskKey").asText();
    String call = "PUT " + path(task) + "/follow-up-date";
    long nowMs = broker.send("root", "GET /v2/clock", "").json().get("timestamp").asLong();
    String tomorrow =
        "{'followUpDate':'%s'}".formatted(Instant.ofEpochMilli(nowMs).plus(Duration.ofDays(1)));
    assertEquals(403, broker.send("kim", call, tomorrow).status());
    run("POST /v2/user-tasks/%s/assignment".formatted(key), "{'assignee':'kim'}");
    assertEquals(400, broker.send("kim", call, "{'followUpDate':'soon'}").status());
    assertEquals(400, broker.send("kim", call, "{}").status());

    // when
    assertEquals(204, broker.send("kim", call, tomorrow).status());

    // then
    assertPostponed(true);
    String listed = broker.skep("task", "list", "--postponed", "--summary", "LAT");
    assertTrue(listed.contains("SUMMARY") && listed.strip().endsWith("POSTPONED  Later"), listed);
    String shown = broker.skep("task", "show", key);
    assertTrue(shown.contains("Summary       Later") && shown.contains("Kim Lee (kim)"), shown);
    assertEquals("0\nChanged\n", broker.skepAs("kim", "task", "set", key, "--follow-up", "none"));
    assertPostponed(false);
    assertEquals(204, broker.send("lea", call, tomorrow).status());
    assertPostponed(true);
    run("POST /v2/clock/advance", "{'duration':%d}".formatted(Duration.ofDays(1).toMillis()));
    assertPostponed(false);
  }

  private static void assertPostponed(boolean is) {
    assertEquals(
        is, search("kim", "later", "'state':'CREATED'").getFirst().get("isPostponed").asBoolean());
    assertEquals(1, search("kim", "later", "'isPostponed':" + is).size());
    assertEquals(0, search("kim", "later", "'isPostponed':" + !is).size());
  }

  private static String inDays(int days) {
    long nowMs = broker.send("root", "GET /v2/clock", "").json().get("timestamp").asLong();
    return Instant.ofEpochMilli(nowMs).plus(Duration.ofDays(days)).toString();
  }

  private static int postpone(String user, JsonNode task, int days) {
    String body = "{'until':'%s'}".formatted(inDays(days));
    return broker.send(user, "PUT " + path(task) + "/postponement", body).status();
  }

  /// Also checks that the task's properties and both values of the filter agree.
  private static boolean isPostponed(String user, JsonNode task) {
    JsonNode now = broker.send(user, "GET " + path(task), "").json();
    boolean is = now.get("isPostponed").asBoolean();
    String process = now.get("processDefinitionId").asText();
    assertEquals(!is, now.get("postponedUntil").isNull());
    assertEquals(1, search(user, process, "'isPostponed':" + is).size());
    assertEquals(0, search(user, process, "'isPostponed':" + !is).size());
    assertEquals(1, search(user, process, "'hasPostponement':" + is).size());
    assertEquals(0, search(user, process, "'hasPostponement':" + !is).size());
    return is;
  }

  private static String userTaskPath(JsonNode task) {
    return "/v2/user-tasks/" + task.get("userTaskKey").asText();
  }

  @Test
  void shouldNotHideATaskUntilTheFollowUpDateOfItsModel() {
    deploy("begin", NATIVE + "<zeebe:taskSchedule followUpDate='2100-01-01T00:00:00Z'/>", "Begin");

    JsonNode task = broker.send("kim", "GET " + path(start("begin", "{}")), "").json();

    assertTrue(task.get("postponedUntil").isNull());
    assertEquals(1, search("kim", "begin", "'hasPostponement':false").size());
    assertEquals(0, search("kim", "begin", "'hasPostponement':true").size());
  }

  @Test
  void shouldCountAFutureFollowUpDateAsPostponedAsRelease05Did() {
    deploy("dated", NATIVE + "<zeebe:taskSchedule followUpDate='2100-01-01T00:00:00Z'/>", "Dated");

    JsonNode task = broker.send("kim", "GET " + path(start("dated", "{}")), "").json();

    assertTrue(task.get("isPostponed").asBoolean());
    assertEquals(1, search("kim", "dated", "'isPostponed':true").size());
    assertEquals(0, search("kim", "dated", "'isPostponed':false").size());
  }

  @Test
  void shouldPostponeATaskOfEitherKindOnlyForTheCallerAndUntilAHandover() {
    for (String kind : List.of(NATIVE, "")) {
      // given
      String process = "personal" + kind.length();
      deploy(process, kind, "Personal");
      JsonNode task = start(process, "{}");
      String assignment = "POST " + userTaskPath(task) + "/assignment";
      assertEquals(400, postpone("kim", task, -1));

      // when
      assertEquals(204, postpone("kim", task, 9));

      // then
      assertTrue(isPostponed("kim", task));
      assertFalse(isPostponed("lea", task));
      assertTrue(broker.send("kim", "GET " + path(task), "").json().get("assignee").isNull());
      assertEquals(204, broker.send("kim", "DELETE " + path(task) + "/postponement", "").status());
      assertFalse(isPostponed("kim", task));
      run(assignment, "{'assignee':'kim'}");
      assertEquals(409, postpone("lea", task, 9));
      assertEquals(204, postpone("kim", task, 9));
      assertTrue(isPostponed("lea", task));
      run(assignment, "{'assignee':'lea'}");
      assertFalse(isPostponed("lea", task));
    }
  }

  @Test
  void shouldEndAPostponementAtTheDueDate() {
    // given
    deploy("due", NATIVE, "Due");
    JsonNode task = start("due", "{}");
    assertEquals(204, postpone("kim", task, 9));
    run("PATCH " + userTaskPath(task), "{'changeset':{'dueDate':'%s'}}".formatted(inDays(1)));
    JsonNode postponed = broker.send("kim", "GET " + path(task), "").json();
    assertEquals(postponed.get("dueDate"), postponed.get("postponedUntil"));

    // when
    run("POST /v2/clock/advance", "{'duration':%d}".formatted(Duration.ofDays(1).toMillis()));

    // then
    assertFalse(isPostponed("kim", task));
    assertEquals(409, postpone("kim", task, 9));
  }

  @Test
  void shouldRefuseAFollowUpDateForAJobBasedTask() {
    deploy("fixed", "", "Fixed");

    Answer answer =
        broker.send(
            "root",
            "PUT " + path(start("fixed", "{}")) + "/follow-up-date",
            "{'followUpDate':null}");

    assertEquals(409, answer.status(), answer::toString);
  }
}
