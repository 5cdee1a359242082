package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version opens a shared file, pauses, queued steps, the limit of a large instance,
/// the value of a signal and safe mode, from a snapshot and from the log after it.
@Tag("slow")
@Tag("storage")
class QueuedWorkDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final Await PATIENTLY = Await.within(Duration.ofMinutes(2));
  private static final int LETTERS = 1_100;
  private static final String PRICES = "0123456789".repeat(500);
  private static final String FILE =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <signal id="signal" name="prices"/>
        <process id="listener" isExecutable="true">
          <startEvent id="listen"/>
          <sequenceFlow id="to-wait" sourceRef="listen" targetRef="wait"/>
          <intermediateCatchEvent id="wait"><signalEventDefinition signalRef="signal"/></intermediateCatchEvent>
          <sequenceFlow id="to-reprice" sourceRef="wait" targetRef="reprice"/>
          <serviceTask id="reprice"><extensionElements><z:taskDefinition type="reprice"/></extensionElements></serviceTask>
        </process>
        <process id="mailing" isExecutable="true">
          <startEvent id="mail"/>
          <sequenceFlow id="to-send" sourceRef="mail" targetRef="send"/>
          <serviceTask id="send">
            <extensionElements><z:taskDefinition type="letter"/></extensionElements>
            <multiInstanceLoopCharacteristics><extensionElements>
              <z:loopCharacteristics inputCollection="=for i in 1..%d return i"/>
            </extensionElements></multiInstanceLoopCharacteristics>
          </serviceTask>
        </process>
      </definitions>
      """
          .formatted(LETTERS);

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheQueuedWorkOfLogic18() throws IOException {
    PackedData.resource("/queued-work-of-logic-18.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldListTheStoredCommandsThroughTheLauncher() throws IOException {
    // given
    PackedData.resource("/queued-work-of-logic-18.zip", directory.resolve("data"));
    String[] arguments = "cluster list-log --data data --partition 1 --from 1".split(" ");

    // when
    try (var list = SkepProcess.of(directory, arguments).launch()) {
      // then
      assertEquals(0, list.exitCode(), list::log);
      assertTrue(list.log().startsWith("Partition 1 has the entries"), list::log);
      assertTrue(list.log().contains("bpmnProcessId=mailing"), list::log);
    }
  }

  @Test
  void shouldKeepQueuedWorkWhenTheBrokerIsKilled() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      patiently(() -> api.upload("/v2/deployments", "resources", "all.bpmn", FILE.getBytes(UTF_8)));
      for (String process : List.of("listener", "listener", "mailing"))
        api.post("/v2/process-instances", "{\"processDefinitionId\":\"%s\"}".formatted(process));
      PATIENTLY.until(
          "the loop", () -> usage(api, "mailing").path("activeElements").asInt() > LETTERS);
      pause(api, "PUT", "listener");
      api.post(
          "/v2/signals/broadcast",
          "{\"signalName\":\"prices\",\"variables\":{\"prices\":\"%s\"}}".formatted(PRICES));
      skep.kill();
    }

    // when
    try (var skep =
        SkepProcess.broker(home)
            .with("SKEP_BROKER_SAFEMODE", "true")
            .with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m")
            .start()) {
      PATIENTLY.until("safe mode", () -> skep.log().contains("1 is in safe mode"));
      if (kept != null) PackedData.awaitSnapshot(home);
      pause(new RestApi(skep.ports.rest()), "PUT", "mailing");
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      PATIENTLY.until("safe mode", () -> skep.page("/health").body().contains("safeMode"));
      assertEquals(200, skep.post("/actuator/cluster/end-safe-mode").statusCode());
      assertEquals(List.of(), jobs(api, "reprice"));
      assertEquals(List.of(), jobs(api, "letter"));

      pause(api, "DELETE", "listener");
      pause(api, "DELETE", "mailing");
      for (JsonNode job : awaitJobs(api, "reprice", 2))
        assertEquals(PRICES, job.at("/variables/prices").asText());
      assertEquals(LETTERS, awaitJobs(api, "letter", LETTERS).size());
      JsonNode definitions = patiently(() -> api.post("/v2/process-definitions/search", "{}"));
      List<String> keys = definitions.findValuesAsText("processDefinitionKey");
      assertEquals(2, keys.size());
      for (String key : keys)
        assertEquals(FILE, api.get("/v2/process-definitions/" + key + "/xml").body());
    }
  }

  private static void pause(RestApi api, String method, String process) {
    var response = patiently(() -> api.send(method, "/v2/processes/" + process + "/pause", ""));
    assertTrue(response.status() < 300, response::body);
  }

  private static JsonNode usage(RestApi api, String process) {
    JsonNode items = patiently(() -> api.get("/v2/process-usage")).json().path("items");
    return items.path(items.findValuesAsText("processDefinitionId").indexOf(process));
  }

  private static List<JsonNode> awaitJobs(RestApi api, String type, int count) {
    var all = new ArrayList<JsonNode>();
    PATIENTLY.until("jobs of " + type, () -> all.addAll(jobs(api, type)) && all.size() >= count);
    return all;
  }

  private static List<JsonNode> jobs(RestApi api, String type) {
    String request =
        "{\"type\":\"%s\",\"timeout\":600000,\"maxJobsToActivate\":2000,\"requestTimeout\":-1}"
            .formatted(type);
    var jobs = new ArrayList<JsonNode>();
    patiently(() -> api.post("/v2/jobs/activation", request)).path("jobs").forEach(jobs::add);
    return jobs;
  }
}
