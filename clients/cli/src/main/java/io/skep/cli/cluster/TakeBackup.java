package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.StoredBackup;
import io.skep.api.model.TriggeredBackup;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backup",
    description = "Takes a backup of the running cluster and waits until it is complete.")
public final class TakeBackup implements Runnable {
  private static final long LOOK_MS = 200;

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "Backup ID, higher than all earlier ones (default: the current time in seconds)")
  private @Nullable Long id;

  @Option(names = "--no-wait", description = "Do not wait for the backup to complete")
  private boolean noWait;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode begun = begin();
    long backupId = id == null ? new TriggeredBackup(begun).backupId() : id;
    if (noWait) {
      if (!output.tookJson(begun)) output.say("Started backup %d", backupId);
      return;
    }
    ShowBackups.showComplete(await(backupId), output);
  }

  private JsonNode begin() {
    return monitoring.send(
        "POST", "/backups", id == null ? Json.object() : ShowBackups.request(id));
  }

  private StoredBackup await(long backupId) {
    while (true) {
      var backup = new StoredBackup(monitoring.send("GET", "/backups/" + backupId, null));
      if (!backup.state().equals("IN_PROGRESS")) return backup;
      try {
        Thread.sleep(LOOK_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new Problem("Interrupted before backup %d was complete".formatted(backupId), e);
      }
    }
  }
}
