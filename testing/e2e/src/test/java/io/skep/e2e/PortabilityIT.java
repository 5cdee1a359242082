package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Installs Skep in the temporary directory, and uses it without a locale. `.ci/portability` gives
/// that directory an unusual name, and makes every sync of a directory fail.
@Tag("slow")
class PortabilityIT {
  // Without ClusterSpec: it runs another installation, and starts on a backup.

  private static final byte[] CONTENT = DocumentClient.content(100_000);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void shouldStoreBackUpAndRestore() throws IOException {
    // given
    install();
    try (var skep = installed(SkepProcess.broker(directory.resolve("before"))).start();
        var client = skep.client()) {
      Models.deploy(client, Models.messageThenTask("order", "paid", "order", "work"));
      Models.create(client, "order", "{\"order\":\"first\"}");
      new DocumentClient(skep).keep("invoice", CONTENT);
      Await.within(PATIENCE)
          .until("an exported record", () -> Files.readString(records()).contains("first"));
      backUp(skep);
      expectOnlyTheWarning(skep.log());
    }

    // when
    Path after = directory.resolve("after");
    var restore =
        installed(SkepProcess.of(after, "restore", "--backup", "1", "--to", after + "/data"));
    assertEquals(0, restore.launch().exitCode(), restore::log);

    // then
    try (var skep = installed(SkepProcess.broker(after)).start()) {
      var documents = new DocumentClient(skep);
      documents.expectContent(CONTENT, "invoice");
      Await.within(PATIENCE)
          .until(
              "the restored process",
              () -> DocumentClient.text(documents.get("/v2/process-usage")).contains("\"order\""));
    }
  }

  private void install() throws IOException {
    Path bin = Files.createDirectories(directory.resolve("skep/bin"));
    for (String script : List.of("skep", "find-java"))
      Files.copy(
          SkepProcess.home().resolve("bin").resolve(script),
          bin.resolve(script),
          StandardCopyOption.COPY_ATTRIBUTES);
    Files.copy(
        SkepProcess.home().resolve("bootstrap/target/skep.jar"),
        Files.createDirectory(bin.resolveSibling("lib")).resolve("skep.jar"));
  }

  private SkepProcess installed(SkepProcess skep) {
    return skep.of(directory.resolve("skep"))
        .with("LANG", "C")
        .with("LC_ALL", "C")
        .with("SKEP_BROKER_RECORDLOG_FILE", records())
        .with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"));
  }

  private Path records() {
    return directory.resolve("records.jsonl");
  }

  private static void backUp(SkepProcess skep) {
    assertEquals(202, skep.post("/actuator/backups", "{\"backupId\":1}").statusCode());
    String status =
        Await.within(PATIENCE)
            .valueOrLast(
                () -> skep.page("/actuator/backups/1").body(),
                body -> !body.contains("IN_PROGRESS"));
    assertTrue(status.contains("\"state\":\"COMPLETED\",\"details\""), status);
  }

  private void expectOnlyTheWarning(String log) {
    long warnings = log.lines().filter(line -> line.contains("cannot sync directories")).count();
    assertEquals(canSyncDirectories() ? 0 : 1, warnings, log);
    assertFalse(log.contains("Permission denied") || log.contains(" ERROR "), log);
  }

  private boolean canSyncDirectories() {
    try (var channel = FileChannel.open(directory)) {
      channel.force(true);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
