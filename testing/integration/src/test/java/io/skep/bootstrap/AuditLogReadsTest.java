package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What gets into the audit log by the REST API of three partitions, and who reads it.
@Timeout(300)
@Tag("slow")
@Tag("access")
class AuditLogReadsTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
          targetNamespace="test">
        <process id="%s" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="approve"/>
          <userTask id="approve"><extensionElements><zeebe:userTask/></extensionElements></userTask>
        </process>
      </definitions>
      """;

  @TempDir static Path directory;
  private static BrokerWithCallers broker;
  private static Api admin;
  private static String adasTask;
  private static String otherTask;
  private static String batch;
  private static String emptyBatch;
  private static List<JsonNode> all;

  @BeforeAll
  @Timeout(300)
  static void start() throws Exception {
    broker =
        new BrokerWithCallers(
            directory, "camunda.data.audit-log.client.categories=DEPLOYED_RESOURCES");
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    Api client = broker.as(new Caller("bot", Set.of(Role.OPERATE), List.of(), true, Grants.NONE));
    admin
        .upload(
            "deployments",
            "resources",
            Map.of("a.bpmn", MODEL.formatted("order"), "b.bpmn", MODEL.formatted("loan")))
        .json();
    String order = start(admin, "order");
    String loan = start(client, "loan");
    for (int i = 0; i < 3; i++) start(admin, "loan");
    adasTask = taskOf(order);
    otherTask = taskOf(loan);
    assertEquals(
        204, admin.post("user-tasks/" + adasTask + "/assignment", "{'assignee':'ada'}").status());
    assertEquals(
        204, admin.post("user-tasks/" + otherTask + "/assignment", "{'assignee':'bob'}").status());
    assertEquals(
        204, client.post("user-tasks/" + otherTask + "/assignment", "{'assignee':'eve'}").status());
    admin.post("groups", "{'groupId':'sales','name':'Sales'}").json();
    Api eve = granted("eve", "PROCESS_DEFINITION CANCEL_PROCESS_INSTANCE loan");
    assertEquals(403, eve.post("process-instances/" + order + "/cancellation", "{}").status());
    batch =
        text(
            client
                .post("process-instances/suspension", "{'filter':{'processDefinitionId':'loan'}}")
                .json(),
            "batchOperationKey");
    Api red = inTenant("red");
    emptyBatch =
        text(
            red.post("process-instances/cancellation", "{'filter':{'processDefinitionId':'loan'}}")
                .json(),
            "batchOperationKey");
    assertEquals(404, red.post("batch-operations/" + emptyBatch + "/suspension", "{}").status());
    Await.within(Duration.ofMinutes(5))
        .until(
            "the last entries",
            () ->
                admin
                            .search("audit-logs", "{'operationType':'SUSPEND','result':'SUCCESS'}")
                            .items()
                            .size()
                        >= 4
                    && !admin.search("audit-logs", "{'actorId':'eve'}").items().isEmpty());
    all = admin.search("audit-logs", "{}").items();
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static String start(Api api, String process) {
    return text(
        api.post("process-instances", "{'processDefinitionId':'%s'}".formatted(process)).json(),
        "processInstanceKey");
  }

  private static String taskOf(String instance) {
    return text(
        admin.search("user-tasks", ReadSamples.ofInstance(instance)).items().getFirst(),
        "userTaskKey");
  }

  private static Api inTenant(String id) {
    return broker.as(new Caller(id, Set.of(Role.ADMINISTER), List.of(id)));
  }

  private static Api granted(String name, String... granted) {
    return broker.as(new DrawnPermissions(name, List.of(), Set.of(granted)).caller());
  }

  private static String text(JsonNode item, String name) {
    return item.get(name).asText();
  }

  private static Predicate<JsonNode> is(String name, String value) {
    return entry -> text(entry, name).equals(value);
  }

  private static List<String> told(Predicate<JsonNode> which) {
    return all.stream()
        .filter(which)
        .map(
            entry ->
                String.join(
                    " ",
                    text(entry, "actorType"),
                    text(entry, "operationType"),
                    text(entry, "entityType"),
                    text(entry, "processDefinitionId")))
        .sorted()
        .toList();
  }

  /// A search gives these, and just these can be had by their keys.
  private static void assertReads(Api api, Predicate<JsonNode> which) {
    List<JsonNode> expected = all.stream().filter(which).toList();
    assertFalse(expected.isEmpty());
    assertEquals(expected, api.search("audit-logs", "{}").items());
    for (JsonNode entry : all)
      assertEquals(
          which.test(entry) ? 200 : 403,
          api.get("audit-logs/" + text(entry, "auditLogKey")).status(),
          entry::toString);
  }

  @Test
  void shouldKeepOfAClientWhatIsConfiguredAndOfABatchOneCreation() {
    String item = "CLIENT SUSPEND PROCESS_INSTANCE loan";
    assertEquals(
        List.of("CLIENT CREATE BATCH null", item, item, item, item),
        told(is("batchOperationKey", batch)));
    assertEquals(
        List.of("CLIENT CREATE PROCESS_INSTANCE loan"),
        told(is("actorId", "bot").and(is("batchOperationKey", "null"))));
  }

  @Test
  void shouldKeepWhatTheEngineRefuses() {
    assertEquals(
        List.of("USER CANCEL PROCESS_INSTANCE order"),
        told(is("actorId", "eve").and(is("failureReason", "FORBIDDEN"))));
  }

  @Test
  void shouldGiveEachWhatTheyMayRead() {
    Predicate<JsonNode> ofDirectory = is("category", "ADMIN");
    assertReads(broker.as(new Caller("lou", Set.of(Role.LOOK), List.of())), ofDirectory.negate());
    assertReads(granted("ada", "AUDIT_LOG READ *"), _ -> true);
    assertReads(granted("ada", "AUDIT_LOG READ ADMIN"), ofDirectory);
    assertReads(
        granted("ada", "PROCESS_DEFINITION READ_PROCESS_INSTANCE order"),
        is("processDefinitionId", "order"));
    assertReads(
        granted("ada", "PROCESS_DEFINITION READ_PROCESS_INSTANCE *"),
        is("processDefinitionId", "null").negate());
    assertReads(
        granted("ada", "PROCESS_DEFINITION READ_USER_TASK loan"), is("userTaskKey", otherTask));
    assertReads(granted("ada", "USER_TASK READ ASSIGNEE"), is("userTaskKey", adasTask));
    assertEquals(List.of(), granted("ada", "MESSAGE READ *").search("audit-logs", "{}").items());
  }

  @Test
  void shouldKeepTenantsApartAndShowAllOfThemTheDirectory() {
    Predicate<JsonNode> ofDirectory = is("category", "ADMIN");
    assertEquals(
        List.of("USER CREATE BATCH null", "USER SUSPEND BATCH null"),
        told(is("batchOperationKey", emptyBatch)));
    Map<String, Predicate<JsonNode>> seen =
        Map.of(
            "red",
            is("batchOperationKey", emptyBatch),
            "blue",
            _ -> false,
            "<default>",
            is("tenantId", "<default>"));
    seen.forEach(
        (tenant, own) ->
            assertEquals(
                all.stream().filter(own.or(ofDirectory)).toList(),
                inTenant(tenant).search("audit-logs", "{}").items(),
                tenant));
  }

  @Test
  void shouldReturnTheEntriesOfATaskToCallersThatMayReadTheTask() {
    // given
    Api ada = granted("ada", "USER_TASK READ ASSIGNEE");

    // when, then
    assertEquals(
        all.stream().filter(is("userTaskKey", adasTask)).toList(),
        ada.search("user-tasks/" + adasTask + "/audit-logs", "{'operationType':'ASSIGN'}").items());
    assertEquals(403, ada.search("user-tasks/" + otherTask + "/audit-logs", "{}").status());
    assertEquals(404, ada.search("user-tasks/4711/audit-logs", "{}").status());
  }
}
