package io.skep.cli.cluster;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.RuntimeBackupState;
import io.skep.api.model.StoredBackup;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backups",
    description =
        "Lists the backups of the cluster and the times that can be restored, or shows, checks or deletes a backup. With --store or --config, it needs no running cluster. To rehearse a restore, see 'skep backup verify --help'.")
public final class ShowBackups implements Runnable, Keyboard.User {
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

  @Option(
      names = "--cluster",
      paramLabel = "ID",
      description = "Select all backups of this cluster")
  private @Nullable String cluster;

  @Option(
      names = "--erasures",
      description = "List the erasures that a restore applies again. Implies --store")
  private boolean erasures;

  @Option(
      names = "--store",
      description =
          "Read the backup store directly, with a broker's configuration from its default file and the environment")
  private boolean isDirect;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The same with this configuration file")
  private @Nullable Path config;

  @Option(
      names = {"--yes", "-y"},
      description =
          "Skip the confirmation when deleting all backups of a cluster; required without a terminal")
  private boolean yes;

  @Option(
      names = "--dry-run",
      description = "List what would be deleted, without changing anything")
  private boolean isDryRun;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  private BackupStoreAccess.Opener opener =
      _ -> {
        throw new Problem("Use the program 'skep' to read a backup store. This is only its client");
      };

  private @Nullable BackupStoreAccess store;
  private Keyboard keyboard = Keyboard.ofProcess();

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  public void use(BackupStoreAccess.Opener stores) {
    opener = stores;
  }

  @Override
  public void run() {
    if (cluster != null && id != null)
      throw new Problem.Misuse("Use either the ID of a backup or --cluster, not both");
    if (isDirect || erasures || config != null) store = opener.open(config);
    if (erasures) showErasures(requireNonNull(store));
    else if (ranges) showRanges();
    else if (delete && cluster != null) deleteCluster();
    else if (delete) delete(requireNonNull(id));
    else if (check) check(requireNonNull(id));
    else if (id == null) list();
    else show(new StoredBackup(send("GET", "/backups/" + id)), output);
  }

  private JsonNode send(String method, String path) {
    return store == null ? monitoring.send(method, path, null) : store.send(method, path);
  }

  private boolean isWanted(String clusterId) {
    return cluster == null || cluster.equals(clusterId);
  }

  private void delete(long id) {
    if (isDryRun) {
      preview(List.of(new StoredBackup(send("GET", "/backups/" + id))));
      return;
    }
    JsonNode answer = send("DELETE", "/backups/" + id);
    if (!output.tookJson(answer)) output.say("Deleted backup %d", id);
  }

  private void deleteCluster() {
    List<StoredBackup> backups = backups();
    if (!backups.getFirst().foreign() && store == null)
      throw new Problem(
          "%s is the cluster that answers. Delete its backups by their IDs".formatted(cluster));
    if (isDryRun) {
      preview(backups);
      return;
    }
    if (!yes && !keyboard.isAttended())
      throw new Problem.Misuse(
          "This deletes all backups of cluster %s (%d). Add --yes to confirm. Nothing was changed"
              .formatted(cluster, backups.size()));
    if (!yes)
      keyboard.confirm("Delete all backups of cluster %s (%d)".formatted(cluster, backups.size()));
    // Newest first: a cluster without an identity is named after its first backup.
    for (var backup : backups.reversed()) send("DELETE", "/backups/" + backup.backupId());
    if (!output.tookJson(Json.array(backups)))
      output.say(
          "Deleted all backups of cluster %s (%d)", backups.getFirst().clusterId(), backups.size());
  }

  private void preview(List<StoredBackup> backups) {
    if (output.tookJson(Json.array(backups))) return;
    output.table(BackupTables.backups(backups, true));
    output.say("Selected: %,d. Nothing was changed.", backups.size());
  }

  private void check(long id) {
    showComplete(new StoredBackup(send("POST", "/backups/" + id + "/check")), output);
  }

  private List<StoredBackup> backups() {
    List<StoredBackup> backups =
        Json.list(send("GET", "/backups"), StoredBackup::new).stream()
            .filter(each -> isWanted(each.clusterId()))
            .toList();
    if (cluster != null && backups.isEmpty())
      throw new Problem(
          "The store has no backups of cluster %s. 'skep backup list' lists the clusters"
              .formatted(cluster));
    return backups;
  }

  private void list() {
    List<StoredBackup> backups = backups();
    if (output.tookJson(Json.array(backups))) return;
    boolean namesClusters = store != null || backups.stream().anyMatch(StoredBackup::foreign);
    output.table(
        BackupTables.backups(backups, namesClusters),
        "No backups yet. Run 'skep backup create' to take one");
    if (backups.isEmpty()) return;
    RuntimeBackupState state = state();
    showBelow(BackupTables.ranges(state, this::isWanted));
    showClusters(state);
  }

  private void showBelow(Table table) {
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }

  private void showClusters(RuntimeBackupState state) {
    if (BackupTables.hasOthers(state)) showBelow(BackupTables.clusters(state));
  }

  private RuntimeBackupState state() {
    return new RuntimeBackupState(send("GET", "/backups/state"));
  }

  private void showRanges() {
    if (cluster != null) backups();
    RuntimeBackupState state = state();
    if (output.tookJson(state)) return;
    output.table(
        BackupTables.ranges(state, this::isWanted),
        "No shipped log yet. It needs zeebe.broker.data.backup.continuous=true");
    showClusters(state);
  }

  private void showErasures(BackupStoreAccess from) {
    var wanted = from.erasures().stream().filter(each -> isWanted(each.clusterId())).toList();
    var json = Json.MAPPER.createArrayNode();
    for (var each : wanted)
      json.addObject()
          .put("name", each.name())
          .put("time", each.time().toString())
          .put("instances", each.instances())
          .put("clusterId", each.clusterId());
    if (!output.tookJson(json))
      output.table(BackupTables.erasures(wanted), "The store has no erasures");
  }

  /// Shows a backup, and fails unless it can be restored.
  static void showComplete(StoredBackup backup, Output output) {
    show(backup, output);
    String state = backup.state();
    if (state.equals("COMPLETED")) return;
    // The table cuts it short.
    String reason = backup.failureReason();
    throw new Problem(
        "Backup %s is not complete. It is %s%s"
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
