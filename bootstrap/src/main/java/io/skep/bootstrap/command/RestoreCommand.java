package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.raft.RestoredData;
import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Zones;
import io.skep.port.out.backup.RestorePoint;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `skep restore`: fills a broker's data directory from a backup and the log after it.
public final class RestoreCommand {
  private static final String DIRECTORY = "zeebe.broker.data.directory=";

  private RestoreCommand() {}

  /// What was asked for.
  ///
  /// @param directory of `--to`, `null` if there is none
  /// @param settings of the broker, as `key=value`
  public record Request(RestoreTarget target, @Nullable String directory, List<String> settings) {}

  /// Reads the arguments of the command. If they name neither a backup nor a time, the variables of
  /// Zeebe's container images do.
  ///
  /// @param arguments `key=value` each: `backup`, `from`, `to-time`, `to` and keys of the
  ///   configuration
  /// @throws UsageException if nothing says what to restore
  public static Request parse(List<String> arguments, Map<String, String> variables) {
    Request request = parse(arguments);
    RestoreTarget target = request.target();
    if (target.isEmpty())
      target =
          RestoreTarget.parse(
              variable("ZEEBE_RESTORE_FROM_BACKUP_ID", variables),
              variable("ZEEBE_RESTORE_FROM_TIMESTAMP", variables),
              variable("ZEEBE_RESTORE_TO_TIMESTAMP", variables));
    if (target.isEmpty() && !"true".equalsIgnoreCase(variables.get("ZEEBE_RESTORE")))
      throw new UsageException("Expected --backup=ID or --to-time=TIME, but both are missing");
    var settings = new ArrayList<>(request.settings());
    if (request.directory() != null) settings.add(DIRECTORY + request.directory());
    return new Request(target, request.directory(), settings);
  }

  private static @Nullable String variable(String name, Map<String, String> variables) {
    String value = variables.get(name);
    return value == null || value.isBlank() ? null : value;
  }

  /// Reads the options that `restore` and `backups verify` share.
  ///
  /// @throws UsageException if one is invalid
  public static Request parse(List<String> arguments) {
    String id = null;
    String from = null;
    String to = null;
    String directory = null;
    var settings = new ArrayList<String>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      String value = argument.substring(equals + 1);
      switch (equals < 0 ? argument : argument.substring(0, equals)) {
        case "backup", "backupId" -> id = value;
        case "from" -> from = value;
        case "to-time" -> to = value;
        case "to" -> directory = value;
        default -> settings.add(argument);
      }
    }
    // In Camunda, --to names the time.
    if (id == null && to == null && directory != null && RestoreTarget.isTime(directory))
      throw new UsageException(
          "Expected a directory after --to, but got the time '%s'. Use --to-time for a time"
              .formatted(directory));
    return new Request(RestoreTarget.parse(id, from, to), directory, settings);
  }

  public static void run(RestoreTarget target, BrokerConfig config, PrintStream out) {
    var backups = new StoredBackups(config.backups());
    RestorePoint point = target.plan(backups);
    int nodeId = config.partitions().nodeId();
    Path directory = config.internalApi().dataDirectory();
    RestoredData.Result restored =
        new RestoredData(config.internalApi(), backups, backups.logs(), point)
            .restore(config.partitions().distribution());
    DirectoryOwner.handOver(directory);
    List<Integer> partitions =
        restored.layout().heldBy(nodeId).stream().map(PartitionLayout::partitionId).toList();
    Zones zones = Zones.of(restored.layout());
    out.printf(
        "Restored %s for broker %s: %s %s (%,d bytes) in '%s'.%n",
        RestoreTarget.describe(point),
        zones.brokerId(nodeId),
        partitions.size() == 1 ? "partition" : "partitions",
        String.join(", ", partitions.stream().map(String::valueOf).toList()),
        restored.bytes(),
        directory);
    if (zones.isEmpty() && !restored.formerZones().isEmpty())
      out.printf(
          "Warning: the backup was taken with the zones %s, but the restored cluster has none. See 'Backups' in docs/operate/zones.md.%n",
          restored.formerZones().names());
    RestoreTarget.warnOfDoubts(point, out);
    reportErasures(restored, point, out);
    if (config.partitions().clusterSize() > 1)
      out.println(
          point.time() == null
              ? "Restore the backup on all brokers before you start any of them."
              : "Run the same command on all brokers before you start any of them. All must report this time.");
  }

  private static void reportErasures(
      RestoredData.Result restored, RestorePoint point, PrintStream out) {
    Instant takenAt =
        Objects.requireNonNullElse(point.time(), restored.takenAt())
            .truncatedTo(ChronoUnit.SECONDS);
    long later =
        restored.erasures().records().stream()
            .filter(each -> !each.time().isBefore(takenAt))
            .count();
    if (later > 0)
      out.printf(
          "Erasures since the backup: %d. The brokers apply them again shortly after they start.%n",
          later);
    for (String problem : restored.erasures().problems())
      out.printf("Warning: %s. That erasure is not applied again.%n", problem);
    out.printf(
        "%s personal data was erased after %s without a record in the backup store, it is back: erase it again.%n",
        later > 0 ? "If other" : "Warning: the store has no record of a later erasure. If",
        takenAt);
  }
}
