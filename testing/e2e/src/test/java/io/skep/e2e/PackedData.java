package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.harness.Await;
import io.skep.harness.HistoryFiles;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipInputStream;

/// Prepares and unpacks the data directories that are stored with the tests.
final class PackedData {
  private PackedData() {}

  static void resource(String name, Path target) throws IOException {
    try (var zip = new ZipInputStream(PackedData.class.getResourceAsStream(name))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }

  /// Waits until the broker in a directory has taken a snapshot.
  static void awaitSnapshot(Path home) {
    Await.within(Duration.ofMinutes(3))
        .until(
            "a snapshot",
            () -> {
              try (var files = Files.walk(home.resolve("data"))) {
                return files.anyMatch(
                    file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
              } catch (UncheckedIOException _) {
                // The broker has deleted a file meanwhile.
                return false;
              }
            });
  }

  /// Has the instances that have ended packed, and waits until they have filled a segment.
  static void awaitSegment(SkepProcess skep, Path home) {
    var api = new RestApi(skep.ports.rest());
    api.upload("/v2/deployments", "resources", "filler.bpmn", HistoryFiles.FILLER.getBytes(UTF_8));
    api.post("/v2/process-instances", "{\"processDefinitionId\":\"filler\"}");
    Await.within(Duration.ofMinutes(2)).until("a segment", () -> HistoryFiles.hasSegment(home));
  }
}
