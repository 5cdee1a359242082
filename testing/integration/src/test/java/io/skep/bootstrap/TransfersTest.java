package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports and imports by REST, on three partitions.
@Tag("slow")
@Tag("migration")
class TransfersTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="to-ask" sourceRef="start" targetRef="ask"/>
          <sequenceFlow id="to-call" sourceRef="start" targetRef="call"/>
          <userTask id="ask"><extensionElements><zeebe:userTask/></extensionElements></userTask>
          <boundaryEvent id="late" attachedToRef="ask"><timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></boundaryEvent>
          <sequenceFlow id="to-end" sourceRef="late" targetRef="end"/><endEvent id="end"/>
          <callActivity id="call"><extensionElements><zeebe:calledElement processId="payment"/></extensionElements></callActivity>
        </process>
        <process id="payment" isExecutable="true">
          <startEvent id="begin"/><sequenceFlow id="to-pay" sourceRef="begin" targetRef="pay"/>
          <serviceTask id="pay"><extensionElements><zeebe:taskDefinition type="pay"/></extensionElements></serviceTask>
        </process>
      </definitions>
      """;
  private static final String STARTED = "2020-01-02T03:04:05.000Z";
  private static final String INSTANCE =
      """
      {'formatVersion':1,'source':'old','id':'ID','process':{'id':'order'},'businessId':'A-17','tags':['eu'],
       'startedAt':'STARTED','variables':{'email':'ada@example.com'},'children':[
        {'elementId':'ask','startedAt':'STARTED','userTask':{'assignee':'ada'},
         'timers':[{'eventId':'late','dueAt':'2999-01-01T00:00:00Z'}]},
        {'elementId':'call','called':{'id':'ID-called','process':{'id':'payment'},'children':[
          {'elementId':'pay','job':{'retries':0,'incident':{'message':'no funds'}}}]}}]}"""
          .replace("STARTED", STARTED);

  private static BrokerWithCallers broker;
  private static Api admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory);
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    admin.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  private static JsonNode send(Api api, String instances) {
    return api.post("process-instances/import", "{'instances':[%s]}".formatted(instances))
        .json()
        .path("results");
  }

  private static String install(String id) {
    JsonNode result = send(admin, INSTANCE.replace("ID", id)).get(0);
    assertEquals("IMPORTED", result.path("status").asText(), result::toString);
    return result.path("processInstanceKey").asText();
  }

  private static JsonNode one(String entity, String filter) {
    List<JsonNode> items = admin.search(entity, filter).items();
    assertEquals(1, items.size(), entity + " " + items);
    return items.getFirst();
  }

  @Test
  void shouldBeFoundWithAllThatItHas() {
    // when
    String key = install("found");

    // then
    String ofRoot = "{'processInstanceKey':'%s'}".formatted(key);
    JsonNode root =
        one("process-instances", "{'importSource':'old','importId':'found','tags':['eu']}");
    assertEquals(key, root.path("processInstanceKey").asText());
    assertEquals(STARTED, root.path("startDate").asText());
    assertEquals("A-17", root.path("businessId").asText());
    assertEquals(
        STARTED,
        one("element-instances", "{'processInstanceKey':'%s','elementId':'ask'}".formatted(key))
            .path("startDate")
            .asText());
    assertEquals("email", one("variables", ofRoot).path("name").asText());
    assertEquals("ada", one("user-tasks", ofRoot).path("assignee").asText());
    assertEquals(STARTED, one("user-tasks", ofRoot).path("creationDate").asText());
    assertTrue(one("timers", ofRoot).toString().contains("2999-01-01"));
    JsonNode called = one("process-instances", "{'importId':'found-called'}");
    assertEquals(key, called.path("parentProcessInstanceKey").asText());
    String ofCalled = "{'processInstanceKey':%s}".formatted(called.path("processInstanceKey"));
    assertEquals("no funds", one("incidents", ofCalled).path("errorMessage").asText());
    assertEquals("FAILED", one("jobs", ofCalled).path("state").asText());
    JsonNode entry = one("audit-logs", ofRoot);
    assertEquals("root", entry.path("actorId").asText());
    assertEquals("import", entry.path("entityDescription").asText());
    assertTrue(admin.skep("instance", "show", key).contains("Imported from old, as found"));
  }

  @Test
  void shouldInstallEachOfManyOnceOnAllPartitions() {
    // given
    String instances =
        IntStream.range(0, 200)
            .mapToObj(i -> INSTANCE.replace("ID", "many" + i % 100))
            .collect(Collectors.joining(",", "{},", ""));

    // when
    JsonNode results = send(admin, instances);

    // then
    assertEquals(
        Map.of("REFUSED", 1L, "IMPORTED", 100L, "ALREADY_IMPORTED", 100L),
        results.findValuesAsText("status").stream()
            .collect(Collectors.groupingBy(status -> status, Collectors.counting())));
    List<String> keys = results.findValuesAsText("processInstanceKey");
    assertEquals(keys.subList(0, 100), keys.subList(100, 200));
    assertEquals(3, keys.stream().map(key -> Long.parseLong(key) >> 51).distinct().count());
  }

  @Test
  void shouldExportOnlyForWhoMayReadAllOfIt() {
    // given
    String export = "process-instances/%s/export".formatted(install("read"));
    var ofRoot = new Grants.Builder().on(CommandPermits.READ_INSTANCE, "order");
    var looker = new Caller("lou", Set.of(Role.LOOK), List.of());

    // then
    assertEquals("ada@example.com", admin.get(export).json().at("/variables/email").asText());
    assertEquals(
        403, broker.as(looker, new MaskedVariables(List.of("email"))).get(export).status());
    assertEquals(403, granted(ofRoot).get(export).status());
    assertEquals(
        200, granted(ofRoot.on(CommandPermits.READ_INSTANCE, "payment")).get(export).status());
    assertEquals(404, ofOtherTenant().get(export).status());
    assertEquals(404, admin.get("process-instances/1/export").status());
  }

  @Test
  void shouldNotRevealAnImportToAnotherTenant() {
    install("hidden");
    JsonNode result = send(ofOtherTenant(), INSTANCE.replace("ID", "hidden")).get(0);
    assertEquals("REFUSED", result.path("status").asText());
    assertEquals("$.tenantId", result.at("/faults/0/path").asText());
  }

  private static Api granted(Grants.Builder grants) {
    return broker.as(new Caller("gus", Set.of(), List.of(), false, grants.build("gus", List.of())));
  }

  private static Api ofOtherTenant() {
    return broker.as(new Caller("otto", Set.of(Role.ADMINISTER), List.of("other")));
  }
}
