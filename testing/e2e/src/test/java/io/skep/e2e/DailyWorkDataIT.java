package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version opens postponements, the progress of notifications, the sources of masked
/// copies, a target time and the record of deleted instances, from a snapshot and from the log.
@Tag("slow")
@Tag("storage")
class DailyWorkDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final Await PATIENTLY = Await.within(Duration.ofMinutes(1)).every(100);
  private static final String PASSWORD = "a-secret-of-the-test";
  private static final String STATISTICS = "/v2/process-definitions/statistics/";
  private static final String FILE =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <process id="invoice" isExecutable="true">
          <extensionElements><z:properties><z:property name="skep.targetTime" value="PT1S"/></z:properties></extensionElements>
          <startEvent id="received"/>
          <sequenceFlow id="to-approve" sourceRef="received" targetRef="approve"/>
          <userTask id="approve"><extensionElements>
            <z:userTask/><z:assignmentDefinition assignee="root"/>
            <z:ioMapping><z:input source="=email" target="recipient"/></z:ioMapping>
          </extensionElements></userTask>
        </process>
        <process id="notify" isExecutable="true">
          <startEvent id="occurred"/>
          <sequenceFlow id="to-tell" sourceRef="occurred" targetRef="tell"/>
          <serviceTask id="tell"><extensionElements><z:taskDefinition type="tell"/></extensionElements></serviceTask>
        </process>
        <process id="short" isExecutable="true"><startEvent id="only"/></process>
      </definitions>
      """;

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheDailyWorkOfLogic18() throws IOException, GeneralSecurityException {
    PackedData.resource("/daily-work-of-logic-18.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldKeepDailyWorkWhenTheBrokerIsKilled() throws IOException, GeneralSecurityException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep = broker(home).with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m").start()) {
      RestApi api = as("root", skep);
      patiently(() -> api.upload("/v2/deployments", "resources", "all.bpmn", FILE.getBytes(UTF_8)));
      String ended = start(api, "short");
      var deletion = api.send("POST", "/v2/process-instances/" + ended + "/deletion", "{}");
      assertEquals(2, deletion.status() / 100, deletion::toString);
      PATIENTLY.until("the deletion", () -> !losses(api).isEmpty());
      addPostponedTask(api, 1);
      if (kept != null) PackedData.awaitSnapshot(home);
      addPostponedTask(api, 2);
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static void addPostponedTask(RestApi api, int count) {
    long instance = Long.parseLong(start(api, "invoice"));
    String task = EndedInstances.search(api, "user-tasks", instance, "userTaskKey").getFirst();
    String until = "{\"until\":\"2999-01-01T00:00:00Z\"}";
    assertEquals(204, api.send("PUT", "/v2/tasks/" + task + "/postponement", until).status());
    PATIENTLY.until("the notification", () -> notifications(api).size() >= count);
  }

  private static void expect(Path home) throws IOException, GeneralSecurityException {
    try (var skep = broker(home).start()) {
      RestApi api = as("root", skep);
      assertEquals(2, search(api, "tasks", "'hasPostponement':true").size());
      assertEquals(List.of("DELETION"), losses(api));
      assertEquals(List.of("\"ada@mail.test\"", "\"ada@mail.test\""), recipients(api));
      assertEquals(List.of("\"[masked]\"", "\"[masked]\""), recipients(as("eve", skep)));
      PATIENTLY.until(
          "two late instances",
          () ->
              api.post(STATISTICS + "late-instances", "{}").at("/items/0/lateInstanceCount").asInt()
                  == 2);

      // Without the stored progress, a notification would repeat the earlier tasks.
      start(api, "invoice");
      PATIENTLY.until("the notification", () -> notifications(api).size() >= 3);
      assertEquals(3, notifications(api).size());
      for (String each : notifications(api))
        assertEquals(1, each.split("\"userTaskKey\"", -1).length - 1, each);
    }
  }

  /// The long retention keeps the record of the deletion, which an expiry would replace.
  private static SkepProcess broker(Path home) throws IOException, GeneralSecurityException {
    String hash = DirectoryIT.quickHash(PASSWORD);
    Path users = home.resolve("users");
    Files.writeString(users, "root:administer::%s%neve:look::%s%n".formatted(hash, hash));
    return SkepProcess.broker(home)
        .with("SKEP_ACCESS_USERS", users.toAbsolutePath())
        .with("SKEP_PERSONALDATA_VARIABLES", "email")
        .with("SKEP_BROKER_HISTORY_KEEPFOR", "36500d")
        .with("SKEP_BROKER_NOTIFICATIONS_INTERVAL", "1s")
        .with("SKEP_BROKER_NOTIFICATIONS_TASKASSIGNED", "notify");
  }

  private static RestApi as(String username, SkepProcess skep) {
    return new RestApi(skep.ports.rest()).as(username, PASSWORD);
  }

  private static String start(RestApi api, String process) {
    String request =
        "{\"processDefinitionId\":\"%s\",\"variables\":{\"email\":\"ada@mail.test\"}}"
            .formatted(process);
    return api.post("/v2/process-instances", request).get("processInstanceKey").asText();
  }

  private static List<String> losses(RestApi api) {
    String period =
        "{\"filter\":{\"from\":\"2020-01-01T00:00:00Z\",\"to\":\"2999-01-01T00:00:00Z\"}}";
    JsonNode figures = patiently(() -> api.post(STATISTICS + "throughput", period));
    return figures.get("losses").findValuesAsText("cause");
  }

  private static List<String> recipients(RestApi api) {
    return search(api, "variables", "'name':'recipient'").findValuesAsText("value");
  }

  private static List<String> notifications(RestApi api) {
    return search(api, "variables", "'name':'notification'").findValuesAsText("value");
  }

  private static JsonNode search(RestApi api, String items, String filter) {
    String query = "{\"filter\":{%s}}".formatted(filter.replace('\'', '"'));
    return patiently(() -> api.post("/v2/" + items + "/search", query)).get("items");
  }
}
