package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.RuntimeBackupState;
import io.skep.api.model.StoredBackup;
import io.skep.api.model.StoredBackupPart;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backups",
    description =
        "Lists the backups of the cluster and the times that can be restored, or shows, checks or deletes a backup. To rehearse a restore, see 'skep backups verify --help'.")
public final class ShowBackups implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "ID", description = "Backup ID")
  private @Nullable Long id;

  @Option(names = "--delete", description = "Delete the backup")
  private boolean delete;

  @Option(
      names = "--check",
      description = "Read all files of the backup and verify their sizes and checksums")
  private boolean check;

  @Option(
      names = "--ranges",
      description = "Show only the times that can be restored, and the gaps between them")
  private boolean ranges;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    if (delete && check)
      throw new Problem.Misuse("Expected either --check or --delete, but got both");
    if (ranges && (id != null || delete || check))
      throw new Problem.Misuse("Expected --ranges without an ID, --check or --delete");
    if (ranges) showRanges();
    else if (delete) delete();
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
    if (table.isEmpty()) return;
    try {
      Table times = ranges(state());
      if (times.isEmpty()) return;
      output.say("");
      output.table(times);
    } catch (Problem.Refusal e) {
      // Brokers of earlier releases take "state" for an invalid ID.
      if (!e.isInvalid()) throw e;
    }
  }

  private RuntimeBackupState state() {
    return new RuntimeBackupState(monitoring.send("GET", "/backups/state", null));
  }

  private void showRanges() {
    RuntimeBackupState state = state();
    if (output.tookJson(state)) return;
    output.table(
        ranges(state), "No shipped log yet. It needs zeebe.broker.data.backup.continuous=true");
  }

  /// The times are the same for all partitions.
  private static Table ranges(RuntimeBackupState state) {
    var table = new Table("SHIPPED LOG", "FROM", "TO", "BACKUPS");
    for (var range : state.ranges()) {
      if (range.partitionId() != 1) continue;
      for (var gap : state.gaps())
        if (gap.to().equals(range.from()))
          table.row("GAP", Output.time(gap.from()), Output.time(gap.to()), "");
      long first = range.start().checkpointId();
      long last = range.end().checkpointId();
      // Rounded up, so that the time that is shown can be restored.
      long fromMs = Math.ceilDiv(Instant.parse(range.from()).toEpochMilli(), 1_000) * 1_000;
      table.row(
          "RESTORABLE",
          Output.time(Math.min(fromMs, Instant.parse(range.to()).toEpochMilli())),
          Output.time(range.to()),
          first == last ? first : first + " to " + last);
    }
    return table;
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
