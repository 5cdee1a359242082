package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All four events on a broker with three partitions and tenants. The notifying process causes each
/// of them too, in itself and in the process that it calls.
@Tag("slow")
@Tag("access")
class NotificationsTest {
  private static final List<String> EVENTS =
      List.of("TASK_ASSIGNED", "TASK_OVERDUE", "INSTANCE_LATE", "NEW_INCIDENT_GROUP");
  private static final String DEFAULT = "<default>";
  private static final Await SOON = Await.within(Duration.ofMinutes(1));

  @TempDir static Path directory;
  private static BrokerWithPasswords broker;

  @BeforeAll
  static void start() {
    broker =
        new BrokerWithPasswords(
            directory,
            "skep.broker.notifications.interval=1s",
            "skep.broker.notifications.taskAssigned=notify",
            "skep.broker.notifications.taskOverdue=notify",
            "skep.broker.notifications.instanceLate=notify",
            "skep.broker.notifications.newIncidentGroup=notify");
    SOON.until(
        "the health check to name the missing process",
        () -> broker.send("root", "GET /actuator/health", "").body().contains("'notify'"));
    broker.send("root", "POST /v2/tenants", "{'tenantId':'other','name':'Other'}").json();
    broker.send("root", "PUT /v2/tenants/other/users/root", "");
    deploy(DEFAULT, "called", true, "");
    deploy(
        DEFAULT,
        "notify",
        true,
        "<sequenceFlow id='d' sourceRef='fork' targetRef='call'/><callActivity id='call'><extensionElements>"
            + "<zeebe:calledElement processId='called' propagateAllParentVariables='false'/></extensionElements></callActivity>");
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static void deploy(String tenantId, String id, boolean isNative, String more) {
    String kind = isNative ? "<zeebe:userTask/>" : "";
    String model =
        """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0' targetNamespace='test'>
        <process id='%s' isExecutable='true'>
          <extensionElements><zeebe:properties><zeebe:property name='skep.targetTime' value='PT1S'/></zeebe:properties></extensionElements>
          <startEvent id='start'/><parallelGateway id='fork'/>
          <sequenceFlow id='a' sourceRef='start' targetRef='fork'/>
          <sequenceFlow id='b' sourceRef='fork' targetRef='task'/>
          <sequenceFlow id='c' sourceRef='fork' targetRef='broken'/>
          <userTask id='task'><extensionElements>
            %s<zeebe:assignmentDefinition assignee='ada'/><zeebe:taskSchedule dueDate='2020-01-01T00:00:00Z'/>
          </extensionElements></userTask>
          <serviceTask id='broken'><extensionElements><zeebe:taskDefinition type='=missing'/></extensionElements></serviceTask>
          %s
        </process>
      </definitions>"""
            .formatted(id, kind, more);
    broker.deployModel("root", tenantId, model).json();
  }

  private static void create(String tenantId, String processId) {
    String body = "{'processDefinitionId':'%s','tenantId':'%s'}".formatted(processId, tenantId);
    broker.send("root", "POST /v2/process-instances", body).json();
  }

  /// An event, as the notifying process has received it.
  private record Item(String event, String processId) {}

  private static List<Item> delivered() {
    String body = "{'filter':{'name':'notification'},'page':{'limit':1000}}";
    var all = new ArrayList<Item>();
    for (JsonNode variable : broker.send("root", "POST /v2/variables/search", body).items()) {
      JsonNode notification = parse(variable.get("value").asText());
      String event = notification.get("event").asText();
      for (JsonNode item : notification.get("items"))
        all.add(new Item(event, item.get("processDefinitionId").asText()));
    }
    return all;
  }

  private static JsonNode parse(String json) {
    try {
      return new ObjectMapper().readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Waits until each type of event has arrived for a process.
  private static List<Item> awaitAllOf(String processId) {
    return SOON.value(
        () -> delivered().stream().filter(item -> item.processId.equals(processId)).toList(),
        items -> items.stream().map(Item::event).toList().containsAll(EVENTS),
        items -> "Expected each event of %s, but got %s".formatted(processId, items));
  }

  @Test
  void shouldDeliverEachEventOnceAndNoneOfOtherTenantsOrOfTheNotifyingProcess() {
    // given
    deploy("other", "foreign", true, "");
    create("other", "foreign");

    // when: the events of the later process show that those of the first notifications are past
    for (String process : List.of("native", "job", "later")) {
      deploy(DEFAULT, process, !process.equals("job"), "");
      create(DEFAULT, process);
      awaitAllOf(process);
    }

    // then
    List<Item> all = delivered();
    for (String process : List.of("native", "job"))
      assertEquals(
          EVENTS.stream().sorted().toList(),
          awaitAllOf(process).stream().map(Item::event).sorted().toList());
    assertEquals(
        List.of(),
        all.stream().filter(item -> item.processId.matches("notify|called|foreign")).toList());
    assertFalse(broker.send("root", "GET /actuator/health", "").body().contains("notifications"));
  }

  @Test
  void shouldCountLateWorkInTheStatisticsAndTheMetrics() {
    deploy(DEFAULT, "counted", true, "");
    create(DEFAULT, "counted");
    awaitAllOf("counted");

    JsonNode late =
        broker
            .send(
                "root",
                "POST /v2/process-definitions/statistics/late-instances",
                "{'filter':{'processDefinitionId':'counted'}}")
            .items()
            .getFirst();

    assertEquals(1, late.get("lateInstanceCount").asInt());
    assertEquals(1_000, late.get("targetTime").asInt());
    SOON.untilAsserted(
        () -> {
          String page = broker.send("root", "GET /actuator/prometheus", "").body();
          for (String metric : List.of("skep_overdue_tasks", "skep_late_instances"))
            assertTrue(page.contains(metric + "{process=\"counted\",tenant=\"<default>\"} 1.0"));
        });
  }
}
