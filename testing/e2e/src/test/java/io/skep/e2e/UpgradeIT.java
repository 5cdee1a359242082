package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every later version opens the data that a version has stored, and all waiting work continues.
///
/// Each kind of content is opened in the format of the first release that had it.
@Tag("slow")
@Tag("storage")
class UpgradeIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  @TempDir Path directory;

  /// Each directory was left by the test below, run with `-Dkeep=DIRECTORY` and a build of that
  /// commit in `-Dskep.home`. That of 113b288 then got a second partition, a snapshot, and lost the
  /// partition again. That of 66d2e63 got a snapshot while a process kept starting itself by a
  /// signal.
  @ParameterizedTest
  @ValueSource(strings = {"b8e8248", "113b288", "66d2e63"})
  void shouldContinueWithDataOfAFormerVersion(String commit) throws IOException {
    // given
    PackedData.resource("/data-of-" + commit + ".zip", directory.resolve("data"));

    // then
    try (var skep = SkepProcess.broker(directory).start();
        ZeebeClient client = skep.client()) {
      new StoredWork(client).end();
    }
  }

  /// The format of release 0.3. Also checks documents, history, users, permissions and jobs.
  @ParameterizedTest
  @ValueSource(strings = "e4e8ed16")
  void shouldKeepTheImportsLimitsAndTracesOfAFormerVersion(String commit) throws IOException {
    // given
    PackedData.resource("/data-of-" + commit + ".zip", directory.resolve("data"));

    // then
    expectAll(directory, false);
  }

  /// The format of release 0.4.
  @ParameterizedTest
  @ValueSource(strings = "1a13aaba")
  void shouldKeepTheIdempotencyKeysAndJobTimeoutsOfAFormerVersion(String commit)
      throws IOException {
    // given
    PackedData.resource("/data-of-" + commit + ".zip", directory.resolve("data"));

    // then
    expectAll(directory, true);
  }

  @Test
  void shouldGroupAndRepairAnIncidentOfAFormerVersion() throws IOException {
    // given
    PackedData.resource("/data-of-1a13aaba.zip", directory.resolve("data"));
    String filter = "\"filter\":{\"processDefinitionId\":\"incident\"%s}";

    try (var skep =
        StoredControls.configured(StoredJobs.configured(SkepProcess.broker(directory))).start()) {
      var rest = new RestApi(skep.ports.rest());
      Supplier<JsonNode> groups =
          () ->
              rest.post("/v2/incidents/statistics/groups", "{" + filter.formatted("") + "}")
                  .path("items");

      // when
      JsonNode group = RestApi.patiently(groups).path(0);

      // then
      JsonNode cause = group.path("errorCause");
      assertTrue(cause.asText().contains("No variable found with name 'amount'"), group::toString);
      assertEquals(1, group.path("incidentCount").asInt());
      rest.post(
          "/v2/incidents/variable-update",
          "{%s,\"name\":\"amount\",\"value\":11,\"retry\":true,\"expectedCount\":1}"
              .formatted(filter.formatted(",\"errorCause\":" + cause)));
      Await.within(Duration.ofMinutes(2))
          .every(100)
          .until("the repair", () -> groups.get().isEmpty());
    }
  }

  /// In a directory that is kept a snapshot holds the first part, and the log the rest.
  @Test
  void shouldContinueWithDataOfThisVersion() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep = SkepProcess.broker(home).start()) {
      jobs(skep).keepAssigned();
      assertEquals(0, skep.terminate(), skep::log);
    }
    var records = new RecordLogFile(home.resolve("records.jsonl"));
    try (var skep =
            StoredRepeats.configured(
                    StoredControls.configured(StoredJobs.configured(SkepProcess.broker(home))))
                .with("SKEP_BROKER_RECORDLOG_FILE", records.path().toAbsolutePath())
                .with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m")
                .start();
        ZeebeClient client = skep.client()) {
      var work = new StoredWork(client);
      work.begin(records);
      upload(skep, "early");
      identities(skep).keep("early");
      jobs(skep).keep("early");
      controls(skep).keep("early");
      repeats(skep).keep("early");
      resetTime(skep);
      if (kept != null) awaitFiles(home, "snapshot\\..*", 1);
      work.goOn();
      upload(skep, "late");
      identities(skep).keep("late");
      jobs(skep).keep("late");
      controls(skep).keep("late");
      repeats(skep).keep("late");
      resetTime(skep);
      assertEquals(0, skep.terminate(), skep::log);
    }

    // then
    if (kept == null) expectAll(home, true);
  }

  /// With `-Dkeep=DIRECTORY`, this leaves such a directory instead of opening the archive.
  @Test
  void shouldKeepMovedSlotsAndHistorySegments() throws IOException {
    // given
    String kept = System.getProperty("keep");
    if (kept != null) {
      keepGrowth(Files.createDirectories(Path.of(kept)));
      return;
    }
    PackedData.resource("/grown-data-of-b2070df7.zip", directory.resolve("data"));

    // then
    try (var skep = StoredGrowth.configured(SkepProcess.broker(directory)).start()) {
      new StoredGrowth(skep).expect();
    }
  }

  private static void keepGrowth(Path home) throws IOException {
    try (var skep =
        StoredGrowth.configured(SkepProcess.broker(home))
            .with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m")
            .start()) {
      new StoredGrowth(skep).keep();
      awaitFiles(home, "snapshot\\..*", 3);
      PackedData.awaitSegment(skep, home);
      assertEquals(0, skep.terminate(), skep::log);
    }
  }

  private static void resetTime(SkepProcess skep) {
    var response =
        new RestApi(skep.ports.monitoring()).send("POST", "/actuator/cluster/reset-time", "");
    assertEquals(200, response.status(), response::body);
  }

  private static void expectAll(Path home, boolean hasRepeats) {
    try (var skep =
        StoredControls.configured(StoredJobs.configured(SkepProcess.broker(home))).start()) {
      List.of("early", "late").forEach(controls(skep)::expect);
      if (hasRepeats) List.of("early", "late").forEach(repeats(skep)::expect);
      expectUpToLogic7(skep);
    }
  }

  private static void expectUpToLogic7(SkepProcess skep) {
    try (ZeebeClient client = skep.client()) {
      expectDocumentsAndHistory(skep);
      jobs(skep).expectAssigned();
      List.of("early", "late").forEach(jobs(skep)::expect);
      List.of("early", "late").forEach(identities(skep)::expect);
      new StoredWork(client).end();
    }
  }

  private static StoredIdentities identities(SkepProcess skep) {
    return new StoredIdentities(new RestApi(skep.ports.rest()));
  }

  private static StoredRepeats repeats(SkepProcess skep) {
    return new StoredRepeats(new RestApi(skep.ports.rest()));
  }

  private static StoredControls controls(SkepProcess skep) {
    return new StoredControls(new RestApi(skep.ports.rest()));
  }

  private static StoredJobs jobs(SkepProcess skep) {
    return new StoredJobs(new RestApi(skep.ports.rest()));
  }

  private static void upload(SkepProcess skep, String id) {
    new RestApi(skep.ports.rest())
        .upload("/v2/documents?documentId=" + id, "file", id + ".txt", id.getBytes(UTF_8));
  }

  private static void expectDocumentsAndHistory(SkepProcess skep) {
    var rest = new RestApi(skep.ports.rest());
    for (String id : List.of("early", "late")) {
      assertEquals(id, RestApi.patiently(() -> rest.get("/v2/documents/" + id)).body());
    }
    String question = "{\"filter\":{\"processDefinitionId\":\"failed-job\"}}";
    var found = RestApi.patiently(() -> rest.post("/v2/process-instances/search", question));
    assertEquals(1, found.path("items").size());
  }

  /// Waits until so many directories have a file with such a name.
  private static void awaitFiles(Path home, String name, int directories) throws IOException {
    Await.within(Duration.ofMinutes(10))
        .every(500)
        .until(
            "files named " + name,
            () -> {
              try (var files = Files.walk(home.resolve("data"))) {
                return files
                        .filter(file -> file.getFileName().toString().matches(name))
                        .map(Path::getParent)
                        .distinct()
                        .count()
                    >= directories;
              }
            });
  }
}
