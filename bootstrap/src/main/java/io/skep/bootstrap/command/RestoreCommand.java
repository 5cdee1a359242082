package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.raft.RestoredData;
import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// `skep restore`: fills a broker's data directory from a backup.
public final class RestoreCommand {
  /// What Zeebe's container images read.
  private static final String VARIABLE = "ZEEBE_RESTORE_FROM_BACKUP_ID";

  private static final String DIRECTORY = "zeebe.broker.data.directory=";

  private RestoreCommand() {}

  /// What was asked for.
  ///
  /// @param settings of the broker, as `key=value`
  public record Request(long backupId, List<String> settings) {}

  /// Reads the arguments of the command.
  ///
  /// @param arguments `key=value` each: `backup`, `to` and keys of the configuration
  /// @throws UsageException if no backup is named
  public static Request parse(List<String> arguments, Map<String, String> variables) {
    String id = variables.get(VARIABLE);
    var settings = new ArrayList<String>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      String value = argument.substring(equals + 1);
      switch (equals < 0 ? argument : argument.substring(0, equals)) {
        case "backup", "backupId" -> id = value;
        case "to" -> settings.add(DIRECTORY + value);
        default -> settings.add(argument);
      }
    }
    if (id == null) throw new UsageException("Expected --backup=ID, but it is missing");
    try {
      return new Request(Long.parseLong(id.strip()), settings);
    } catch (NumberFormatException _) {
      throw new UsageException(
          "Expected the id of a backup, which is a whole number, but got '%s'".formatted(id));
    }
  }

  public static void run(long backupId, BrokerConfig config, PrintStream out) {
    var backups = new StoredBackups(config.backups());
    if (!backups.isOpen())
      throw new IllegalArgumentException(
          "Expected a backup store, but none is configured: set zeebe.broker.data.backup.store and the settings of that store");
    int nodeId = config.partitions().nodeId();
    List<Integer> partitions =
        config.partitions().distribution().of(nodeId).stream().map(Replicas::partitionId).toList();
    Path directory = config.internalApi().dataDirectory();
    RestoredData.Result restored =
        new RestoredData(config.internalApi(), backups, backupId)
            .restore(config.partitions().distribution());
    DirectoryOwner.handOver(directory);
    out.printf(
        "Restored backup %d for broker %d: %s %s (%,d bytes) in '%s'.%n",
        backupId,
        nodeId,
        partitions.size() == 1 ? "partition" : "partitions",
        String.join(", ", partitions.stream().map(String::valueOf).toList()),
        restored.bytes(),
        directory);
    reportErasures(restored, out);
    if (config.partitions().clusterSize() > 1)
      out.println("Restore the backup on all brokers before you start any of them.");
  }

  private static void reportErasures(RestoredData.Result restored, PrintStream out) {
    Instant takenAt = restored.takenAt().truncatedTo(ChronoUnit.SECONDS);
    long later =
        restored.erasures().times().stream().filter(time -> !time.isBefore(takenAt)).count();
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
