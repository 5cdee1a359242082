package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.StoredBackup;
import io.skep.api.model.StoredBackupPart;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backups",
    description = "Lists the backups of the cluster, or shows, checks or deletes one.")
public final class ShowBackups implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "ID", description = "Backup ID")
  private @Nullable Long id;

  @Option(names = "--delete", description = "Delete the backup")
  private boolean delete;

  @Option(
      names = "--check",
      description = "Read all files of the backup and verify their sizes and checksums")
  private boolean check;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    if (delete && check)
      throw new Problem.Misuse("Expected either --check or --delete, but got both");
    if (delete) delete();
    else if (check) check();
    else if (id == null) list(monitoring.send("GET", "/backups", null));
    else show(new StoredBackup(monitoring.send("GET", "/backups/" + id, null)), output);
  }

  private void delete() {
    if (id == null)
      throw new Problem.Misuse("Expected the ID of the backup to delete, but got none");
    JsonNode answer = monitoring.send("DELETE", "/backups/" + id, null);
    if (!output.tookJson(answer)) output.say("Deleted backup %d", id);
  }

  private void check() {
    if (id == null)
      throw new Problem.Misuse("Expected the ID of the backup to check, but got none");
    showComplete(
        new StoredBackup(monitoring.send("POST", "/backups/" + id + "/check", null)), output);
  }

  private void list(JsonNode backups) {
    if (output.tookJson(backups)) return;
    var table = new Table("BACKUP", "STATE", "PARTITIONS", "BYTES", "TAKEN");
    for (var backup : Json.list(backups, StoredBackup::new)) {
      var parts = backup.details();
      table.row(
          backup.backupId(),
          backup.state(),
          parts.size(),
          "%,d".formatted(parts.stream().mapToLong(StoredBackupPart::sizeInBytes).sum()),
          parts.isEmpty() ? "" : Output.time(parts.getFirst().createdAt()));
    }
    output.table(table, "No backups yet. Run 'skep backup' to take one");
  }

  /// Shows a backup, and fails unless it can be restored.
  static void showComplete(StoredBackup backup, Output output) {
    show(backup, output);
    String state = backup.state();
    if (state.equals("COMPLETED")) return;
    // The table cuts it short.
    String reason = backup.failureReason();
    throw new Problem(
        "Expected backup %s to be complete, but it is %s%s"
            .formatted(backup.backupId(), state, reason.isEmpty() ? "" : ": " + reason));
  }

  /// Its partitions, and what is wrong with it.
  private static void show(StoredBackup backup, Output output) {
    if (output.tookJson(backup)) return;
    output.say("Backup %s: %s", backup.backupId(), backup.state());
    var table = new Table("PARTITION", "STATE", "BYTES", "NEW", "BROKER", "TAKEN", "PROBLEM");
    for (var part : backup.details())
      table.row(
          part.partitionId(),
          part.state(),
          "%,d".formatted(part.sizeInBytes()),
          "%,d".formatted(part.newBytes()),
          part.hasBrokerId() ? part.brokerId() : "",
          Output.time(part.createdAt()),
          part.failureReason());
    output.table(table);
  }

  /// What a request for a backup holds.
  static JsonNode request(long id) {
    return Json.object().put("backupId", id);
  }
}
