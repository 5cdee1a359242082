package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Responses, searches, records and the audit log agree on retries and timers, on three partitions.
@Tag("slow")
@Tag("api")
class RetriesAndTimersApiTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="pay"/>
          <serviceTask id="pay"><extensionElements><zeebe:taskDefinition type="pay"/>
            <zeebe:properties><zeebe:property name="skep.retry.backoff" value="PT2H"/></zeebe:properties>
          </extensionElements></serviceTask>
        </process>
        <process id="nap" isExecutable="true">
          <startEvent id="tired"/><sequenceFlow id="next" sourceRef="tired" targetRef="sleep"/>
          <intermediateCatchEvent id="sleep"><timerEventDefinition><timeDate>2100-01-01T00:00:00Z</timeDate></timerEventDefinition></intermediateCatchEvent>
        </process>
        <process id="report" isExecutable="true">
          <startEvent id="daily"><timerEventDefinition><timeCycle>R/P1D</timeCycle></timerEventDefinition></startEvent>
        </process>
      </definitions>
      """;

  @TempDir static Path directory;
  private static BrokerWithCallers broker;
  private static Api api;

  @BeforeAll
  static void start() throws IOException {
    broker =
        new BrokerWithCallers(
            directory,
            "skep.broker.data.inMemory=false",
            "skep.broker.recordLog.file=" + directory.resolve("records.jsonl"));
    api = broker.as(new Caller("ada", Set.of(Role.ADMINISTER), List.of()));
    api.upload("deployments", "resources", Map.of("all.bpmn", MODEL)).json();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void shouldUseThePolicyOfTheTypeOnEveryPartitionUntilItIsRemoved() throws Exception {
    // given
    createThree("order");
    String policy = "job-types/pay/retry-policy";
    assertRefused("Expected maxTimeouts to be", api.put(policy, "{'maxTimeouts':0}"));
    assertRefused("Expected jitter to be", api.put(policy, "{'backoff':'PT1H','jitter':2}"));
    assertEquals(
        204, api.put(policy, "{'backoff':'PT1H','multiplier':3.0,'maxTimeouts':4}").status());
    assertEquals(
        "{'backoff':'PT1H','multiplier':3,'maxBackoff':null,'jitter':0,'noRetryOn':[],'maxTimeouts':4}",
        api.get("job-types").items().getFirst().get("retryPolicy").toString().replace('"', '\''));

    // when, then
    assertEquals(List.of(1L, 1L, 1L), hoursAfterFailing());
    assertEquals(List.of(3L, 3L, 3L), hoursAfterFailing());
    assertEquals(204, api.delete(policy).status());
    assertEquals(List.of(2L, 2L, 2L), hoursAfterFailing());
    assertEquals(3, api.search("jobs", "{'failureCount':3}").items().size());
    awaitRecord("JOB_TYPE", "SET_RETRY_POLICY", "\"backoff\":\"PT1H\",\"multiplier\":3");
    awaitRecord("JOB", "RECUR_AFTER_BACKOFF", "");
    assertAudited("retry policy: backoff PT1H, multiplier 3, maxTimeouts 4");
  }

  @Test
  void shouldRecordAndAuditLimitsAndPauses() throws Exception {
    // when
    assertEquals(204, api.put("job-types/ship/limit", "{'maxActive':5}").status());
    assertEquals(204, api.delete("job-types/ship/limit").status());
    assertEquals(204, api.put("paused-processes/order", "{}").status());
    assertEquals(204, api.delete("paused-processes/order").status());

    // then
    awaitRecord("JOB_TYPE", "UPDATED", "\"maxActive\":5");
    awaitRecord("PROCESS_JOBS", "PAUSED", "\"bpmnProcessId\":\"order\"");
    awaitRecord("PROCESS_JOBS", "RESUMED", "\"bpmnProcessId\":\"order\"");
    assertAudited("limit: 5 at once");
    assertAudited("jobs of the process");
  }

  /// Fails each job, and ends its back-off.
  private static List<Long> hoursAfterFailing() {
    for (JsonNode job : api.search("jobs", "{}").items())
      assertEquals(204, api.post(pathOf(job) + "/failure", "{'retries':2}").status());
    List<JsonNode> failed = api.search("jobs", "{'nextRetryTime':{'$exists':true}}").items();
    for (JsonNode job : failed) {
      assertEquals(204, api.post(pathOf(job) + "/retry", "{}").status());
      assertEquals(409, api.post(pathOf(job) + "/retry", "{}").status());
    }
    return failed.stream().map(RetriesAndTimersApiTest::backoffHours).toList();
  }

  private static String pathOf(JsonNode job) {
    return "jobs/" + job.get("jobKey").asText();
  }

  private static long backoffHours(JsonNode job) {
    JsonNode last = job.get("failures").get(job.get("failureCount").asInt() - 1);
    return Duration.between(
            Instant.parse(last.get("time").asText()),
            Instant.parse(job.get("nextRetryTime").asText()))
        .toHours();
  }

  @Test
  void shouldMoveAndFireTimersOneByOneAndByAFilter() throws Exception {
    // given
    createThree("nap");
    String naps = "{'processDefinitionId':'nap'}";
    JsonNode first = api.search("timers", naps).items().getFirst();
    String move = "timers/%s/rescheduling".formatted(first.get("timerKey").asText());
    assertRefused("got both", api.post(move, "{'shiftBy':'P1D','dueDate':'2100-01-01T00:00:00Z'}"));
    assertRefused("shiftBy", api.post(move, "{'shiftBy':'P1M'}"));
    assertRefused("filter", api.post("timers/trigger", "{}"));

    // when
    api.post(move, "{'dueDate':'2100-02-01T02:00:00+02:00'}").json();
    finish(api.post("timers/rescheduling", "{'filter':%s,'shiftBy':'P2D'}".formatted(naps)), 3);

    // then
    assertEquals(404, api.post(move, "{'shiftBy':'P1D'}").status());
    List<JsonNode> moved = api.search("timers", naps).items();
    assertEquals(
        List.of("2100-01-03T00:00:00.000Z", "2100-01-03T00:00:00.000Z", "2100-02-03T00:00:00.000Z"),
        moved.stream().map(timer -> timer.get("dueDate").asText()).sorted().toList());

    // when
    String fire = "timers/%s/trigger".formatted(moved.getFirst().get("timerKey").asText());
    JsonNode fired = api.post(fire, "{}").json();
    finish(api.post("timers/trigger", "{'filter':%s}".formatted(naps)), 2);

    // then
    assertEquals(moved.getFirst().get("processInstanceKey"), fired.get("processInstanceKey"));
    String ended = "{'processDefinitionId':'nap','state':'COMPLETED'}";
    assertEquals(3, api.search("process-instances", ended).items().size());
    awaitRecord("TIMER", "RESCHEDULE", "");
    assertAudited("timer sleep shifted by PT48H");
  }

  @Test
  void shouldPauseAStartTimerAndStillStartItByHand() throws Exception {
    // given
    String report = "{'processDefinitionId':'report'}";
    assertEquals(404, api.post("start-timers/suspension", "{'processDefinitionId':'x'}").status());

    // when
    assertEquals(204, api.post("start-timers/suspension", report).status());
    String batch = finish(api.post("timers/trigger", "{'filter':%s}".formatted(report)), 1);

    // then
    assertEquals(1, api.search("process-instances", report).items().size());
    assertTrue(api.search("timers", report).items().getFirst().get("isSuspended").asBoolean());
    String items = "{'batchOperationKey':'%s'}".formatted(batch);
    JsonNode item = api.search("batch-operation-items", items).items().getFirst();
    assertTrue(item.get("processInstanceKey").isNull(), item::toString);
    assertEquals(204, api.post("start-timers/resumption", report).status());
    assertEquals(409, api.post("start-timers/resumption", report).status());
    awaitRecord("START_TIMERS", "SUSPENDED", "\"bpmnProcessId\":\"report\"");
    assertAudited("start timers");
  }

  /// One on each partition.
  private static void createThree(String process) {
    for (int i = 0; i < 3; i++)
      api.post("process-instances", "{'processDefinitionId':'%s'}".formatted(process)).json();
  }

  /// @return the key of the batch operation
  private static String finish(Answer begun, int items) throws Exception {
    String key = begun.json().get("batchOperationKey").asText();
    String path = "batch-operations/" + key;
    await(() -> api.get(path).json().get("state").asText().equals("COMPLETED"));
    assertEquals(items, api.get(path).json().get("operationsCompletedCount").asInt());
    return key;
  }

  private static void assertRefused(String said, Answer answer) {
    assertTrue(answer.status() == 400 && answer.body().contains(said), answer::toString);
  }

  private static void assertAudited(String description) {
    String filter = "{'entityDescription':'%s'}".formatted(description);
    assertFalse(api.search("audit-logs", filter).items().isEmpty(), description);
  }

  private static void awaitRecord(String valueType, String intent, String part) throws Exception {
    String kind = "\"valueType\":\"%s\",\"intent\":\"%s\"".formatted(valueType, intent);
    Path file = directory.resolve("records.jsonl");
    await(
        () ->
            Files.exists(file)
                && Files.readAllLines(file).stream()
                    .anyMatch(line -> line.contains(kind) && line.contains(part)));
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    Await.within(Duration.ofMinutes(1)).until("the condition", condition);
  }
}
