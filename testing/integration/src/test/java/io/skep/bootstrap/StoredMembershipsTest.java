package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What stored tenants and groups give their members.
@Tag("slow")
@Tag("access")
class StoredMembershipsTest {
  private static final String PLAIN = "<task id='task'/>";

  @TempDir static Path directory;
  private static BrokerWithPasswords broker;

  @BeforeAll
  static void start() {
    broker = new BrokerWithPasswords(directory);
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static void run(String call, String body) {
    Answer answer = broker.send("root", call, body);
    assertEquals(2, answer.status() / 100, answer::toString);
  }

  private static void createUser(String name, String role) {
    run(
        "POST /v2/users",
        "{'username':'%s','password':'%s'}".formatted(name, BrokerWithPasswords.PASSWORD));
    run("PUT /v2/roles/%s/users/%s".formatted(role, name), "");
  }

  @Test
  void shouldGiveTheMembersOfAllEveryTenant() {
    // given
    createUser("ada", "admin");
    run("POST /v2/tenants", "{'tenantId':'<all>','name':'All tenants'}");
    assertEquals(403, broker.deploy("ada", "green", "any", PLAIN).status());

    // when
    run("PUT /v2/tenants/%3Call%3E/users/ada", "");

    // then also one that was never created; but nothing belongs to <all> itself
    assertEquals(200, broker.deploy("ada", "green", "any", PLAIN).status());
    run("POST /v2/tenants", "{'tenantId':'red','name':'Red'}");
    assertEquals(
        List.of("<default>", "red"),
        broker.send("ada", "GET /v2/authentication/me", "").json().findValuesAsText("tenantId"));
    var own = broker.send("ada", "POST /v2/authentication/me/authorizations/search", "{}").json();
    assertEquals("true", own.path("authorizationsEnabled").asText());
    assertEquals(400, broker.deploy("ada", "<all>", "any", PLAIN).status());
    assertEquals(403, broker.deploy("root", "green", "any", PLAIN).status());

    // when
    run("DELETE /v2/tenants/%3Call%3E", "");

    // then
    assertEquals(403, broker.deploy("ada", "green", "any", PLAIN).status());
  }

  @Test
  void shouldDeleteATenantOnlyAfterItsProcesses() {
    // given
    run("POST /v2/tenants", "{'tenantId':'blue','name':'Blue'}");
    run("PUT /v2/tenants/blue/users/root", "");
    JsonNode deployed = broker.deploy("root", "blue", "hooked", PLAIN).json();
    String key = deployed.findValue("processDefinitionKey").asText();

    // when
    Answer refused = broker.send("root", "DELETE /v2/tenants/blue", "");

    // then
    assertEquals(409, refused.status());
    assertTrue(refused.body().contains("1 in total, including 'hooked'"), refused::toString);
    run("POST /v2/resources/%s/deletion".formatted(key), "");
    run("DELETE /v2/tenants/blue", "");
  }

  @Test
  void shouldOfferATaskToAGroupThatIsGivenByName() {
    // given
    createUser("bob", "task-worker");
    run("PUT /v2/tenants/%3Cdefault%3E/users/bob", "");
    deployTaskFor("Sales Team");
    String early = broker.start("review");
    assertTrue(taskOf(early).get("hasUnknownCandidates").asBoolean());

    // when: one instance on each partition
    run("POST /v2/groups", "{'groupId':'sales-1','name':'Sales Team'}");
    run("PUT /v2/groups/sales-1/users/bob", "");
    List<String> late =
        List.of(broker.start("review"), broker.start("review"), broker.start("review"));

    // then
    List<JsonNode> found = broker.send("bob", "POST /v2/tasks/search", "{}").items();
    assertEquals(
        late.stream().sorted().toList(),
        found.stream().map(task -> task.get("processInstanceKey").asText()).sorted().toList());
    assertEquals("[\"sales-1\"]", found.getFirst().get("candidateGroups").toString());
    assertFalse(found.getFirst().get("hasUnknownCandidates").asBoolean());
    String printed = broker.skep("task", "show", taskOf(early).get("userTaskKey").asText());
    assertTrue(printed.contains("None of the candidates is a known user or group"), printed);
  }

  @Test
  void shouldReportAnAssigneeWhoIsNoUser() {
    // given
    createUser("kim", "readonly-admin");
    run("PUT /v2/tenants/%3Cdefault%3E/users/kim", "");
    String userTask =
        "<userTask id='task'><extensionElements><zeebe:userTask/></extensionElements></userTask>";
    broker.deploy("root", "<default>", "sign", userTask).json();
    String instance = broker.start("sign");
    String key = taskOf(instance).get("userTaskKey").asText();

    // when
    String claimed = broker.skep("task", "claim", key, "no one");
    String assigned = broker.skep("task", "assign", key, "nobody");

    // then
    assertTrue(claimed.contains("'no one' is not a known user"), claimed);
    assertTrue(assigned.contains("'nobody' is not a known user"), assigned);
    assertTrue(broker.skep("task", "show", key).contains("The assignee is not a known user"));
    assertEquals(List.of(1, 0), List.of(tasksOf(instance, true), tasksOf(instance, false)));
    String proposal = "GET /v2/tasks/" + key + "?proposedAssignee=root";
    assertFalse(broker.send("root", proposal, "").json().get("hasUnknownAssignee").asBoolean());
    assertEquals(200, broker.send("kim", "GET /v2/tasks/" + key, "").status());
    assertEquals(403, broker.send("kim", proposal, "").status());

    // when
    String corrected = broker.skep("task", "assign", key, "kim");

    // then
    assertFalse(corrected.contains("Warning"), corrected);
    assertEquals(List.of(0, 1), List.of(tasksOf(instance, true), tasksOf(instance, false)));
  }

  private static int tasksOf(String instanceKey, boolean hasUnknownAssignee) {
    String filter =
        "{'filter':{'processInstanceKey':'%s','hasUnknownAssignee':%s}}"
            .formatted(instanceKey, hasUnknownAssignee);
    return broker.send("root", "POST /v2/tasks/search", filter).items().size();
  }

  private static void deployTaskFor(String groups) {
    String task =
        "<userTask id='task'><extensionElements><zeebe:userTask/><zeebe:assignmentDefinition candidateGroups='%s'/></extensionElements></userTask>"
            .formatted(groups);
    broker.deploy("root", "<default>", "review", task).json();
  }

  private static JsonNode taskOf(String instanceKey) {
    String filter = "{'filter':{'processInstanceKey':'%s'}}".formatted(instanceKey);
    return broker.send("root", "POST /v2/tasks/search", filter).items().getFirst();
  }
}
