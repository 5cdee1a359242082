package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.harness.Await;
import io.skep.harness.HistoryFiles;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version opens runs, blocks, packed segments, causes, values that are stored once,
/// notes and the summaries of tasks.
@Tag("slow")
@Tag("storage")
class PackedDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final int ENDED = 200;
  private static final String LARGE = "large ".repeat(400);

  @TempDir Path directory;

  /// Each archive has the directory `data` that the last test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheDataOfLogic17() throws IOException {
    PackedData.resource("/packed-data-of-logic-17.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldOpenTheRunsOfLogic18() throws IOException {
    PackedData.resource("/runs-of-logic-18.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldOpenTheDataOfThisVersion() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep =
        StoredGrowth.configured(SkepProcess.broker(home))
            .with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m")
            .start()) {
      store(skep, home);
      PackedData.awaitSegment(skep, home);
      if (kept != null) PackedData.awaitSnapshot(home);
      assertEquals(0, skep.terminate(), skep::log);
    }

    // then
    if (kept == null) expect(home);
  }

  private static void store(SkepProcess skep, Path home) {
    try (ZeebeClient client = skep.client()) {
      Models.deploy(client, Bpmn.createExecutableProcess("ended").startEvent().endEvent().done());
      Models.deploy(
          client,
          Bpmn.createExecutableProcess("child")
              .startEvent()
              .serviceTask("work", task -> task.zeebeJobType("work"))
              .done());
      Models.deploy(
          client,
          Bpmn.createExecutableProcess("caller")
              .startEvent()
              .callActivity("call", call -> call.zeebeProcessId("child"))
              .done());
      Models.deploy(
          client,
          Bpmn.createExecutableProcess("review")
              .startEvent()
              .userTask("ask", task -> task.zeebeUserTask().zeebeProperty("skep.summary", "=text"))
              .done());
    }
    create(skep, "review", "Acme");
    String caller = create(skep, "caller", LARGE).path("processInstanceKey").asText();
    // The first run gets values that are replaced later.
    Await.within(Duration.ofMinutes(2)).until("a run", () -> HistoryFiles.hasRun(home));
    new RestApi(skep.ports.rest())
        .send(
            "PUT",
            "/v2/element-instances/" + caller + "/variables",
            "{\"variables\":{\"text\":\"" + LARGE + "1\"}}");
    new RestApi(skep.ports.rest())
        .send(
            "PUT",
            "/v2/element-instances/" + caller + "/variables",
            "{\"variables\":{\"text\":\"" + LARGE + "2\"}}");
    post(skep, "/v2/process-instances/" + caller + "/notes", "{\"text\":\"Waits\"}");
    String canceled = create(skep, "child", "").path("processInstanceKey").asText();
    new RestApi(skep.ports.rest())
        .send(
            "POST",
            "/v2/process-instances/" + canceled + "/cancellation",
            "{\"reason\":\"Twice\"}");
    for (int i = 0; i < ENDED; i++) create(skep, "ended", textOf(i));
  }

  /// A text that hardly compresses, so that few instances fill a segment.
  private static String textOf(int instance) {
    var bytes = new byte[300];
    new Random(instance).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static void expect(Path home) {
    try (var skep = StoredGrowth.configured(SkepProcess.broker(home)).start()) {
      assertEquals(
          ENDED,
          search(
                  skep,
                  "process-instances",
                  "\"state\":\"COMPLETED\",\"processDefinitionId\":\"ended\"")
              .at("/page/totalItems")
              .asInt());
      for (int instance : List.of(0, ENDED - 1)) {
        JsonNode variables =
            search(skep, "variables", "\"value\":\"\\\"" + textOf(instance) + "\\\"\"")
                .path("items");
        assertEquals(1, variables.size());
        JsonNode causes =
            search(
                skep, "causes", "\"processInstanceKey\":" + variables.at("/0/processInstanceKey"));
        assertEquals("START", causes.at("/items/0/type").asText());
      }
      String former = search(skep, "variable-values", "").toString();
      assertTrue(former.contains(LARGE + "\\\"") && former.contains(LARGE + "1"), former);
      JsonNode jobs =
          post(
              skep,
              "/v2/jobs/activation",
              "{\"type\":\"work\",\"timeout\":60000,\"maxJobsToActivate\":1}");
      assertEquals(LARGE, jobs.at("/jobs/0/variables/text").asText());
      JsonNode notes = search(skep, "notes", "");
      assertEquals(
          List.of("Twice", "Waits"), notes.findValuesAsText("text").stream().sorted().toList());
      expectNoteInState(skep);
      expectSummaryInState(skep);
    }
  }

  /// Only a note that the engine has restored can be deleted.
  private static void expectNoteInState(SkepProcess skep) {
    JsonNode note = search(skep, "notes", "\"text\":\"Waits\"").at("/items/0");
    String path =
        "/v2/process-instances/%s/notes/%s"
            .formatted(note.path("processInstanceKey").asText(), note.path("noteKey").asText());
    new RestApi(skep.ports.rest()).send("DELETE", path, "");
    assertEquals(List.of("Twice"), search(skep, "notes", "").findValuesAsText("text"));
  }

  /// Only a summary whose variables the engine has restored follows their changes.
  private static void expectSummaryInState(SkepProcess skep) {
    JsonNode task = search(skep, "tasks", "").at("/items/0");
    assertEquals("Acme", task.path("summary").asText());
    new RestApi(skep.ports.rest())
        .send(
            "PUT",
            "/v2/element-instances/" + task.path("processInstanceKey").asText() + "/variables",
            "{\"variables\":{\"text\":\"Globex\"}}");
    assertEquals("Globex", search(skep, "tasks", "").at("/items/0/summary").asText());
  }

  private static JsonNode create(SkepProcess skep, String processId, String text) {
    return post(
        skep,
        "/v2/process-instances",
        "{\"processDefinitionId\":\"%s\",\"variables\":{\"text\":\"%s\"}}"
            .formatted(processId, text));
  }

  private static JsonNode search(SkepProcess skep, String items, String filter) {
    return post(skep, "/v2/" + items + "/search", "{\"filter\":{" + filter + "}}");
  }

  private static JsonNode post(SkepProcess skep, String path, String json) {
    return patiently(() -> new RestApi(skep.ports.rest()).post(path, json));
  }
}
