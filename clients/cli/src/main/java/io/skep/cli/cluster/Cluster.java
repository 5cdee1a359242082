package io.skep.cli.cluster;

import io.skep.api.model.ClusterBackups;
import io.skep.api.model.ClusterBroker;
import io.skep.api.model.ClusterExporter;
import io.skep.api.model.ClusterPartition;
import io.skep.api.model.Replica;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "cluster",
    description = "Shows the health of brokers, partitions, history, exporters and backups.")
public final class Cluster implements Runnable {
  @Option(names = "--check", description = "Exit with code 1 if the cluster is unhealthy")
  private boolean check;

  @Mixin private Server server;
  @Mixin private Output output;

  /// Printed in full below the tables, which would truncate them.
  private final List<String> problems = new ArrayList<>();

  /// By node ID.
  private final Map<Long, String> names = new HashMap<>();

  @Override
  public void run() {
    var answer = new io.skep.api.model.Cluster(server.get("/cluster"));
    boolean isHealthy = answer.isHealthy();
    if (!output.tookJson(answer)) {
      output.say("The cluster is %s", isHealthy ? "healthy" : "unhealthy");
      if (answer.brokers().isEmpty()) problems.add("The gateway has not discovered any brokers");
      for (var broker : answer.brokers())
        if (broker.hasBrokerId()) names.put(broker.nodeId(), broker.brokerId());
      show(zones(answer));
      show(brokers(answer.brokers()));
      show(partitions(answer.partitions()));
      show(exporters(answer.exporters()));
      backups(answer.backups());
      if (!problems.isEmpty()) output.say("");
      problems.stream().distinct().forEach(problem -> output.say("%s", Table.whole(problem)));
    }
    if (check && !isHealthy) throw new Problem("The check failed: the cluster is unhealthy");
  }

  private void show(Table table) {
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }

  private String name(long nodeId) {
    return names.getOrDefault(nodeId, String.valueOf(nodeId));
  }

  private static Table zones(io.skep.api.model.Cluster cluster) {
    var table = new Table("ZONE", "BROKERS UP", "REPLICAS", "PRIORITY", "IF IT FAILS");
    for (var zone : cluster.zones()) {
      var brokers =
          cluster.brokers().stream().filter(each -> each.zone().equals(zone.name())).toList();
      long up = brokers.stream().filter(each -> !each.health().equals("AWAY")).count();
      table.row(
          zone.name(),
          up + " of " + brokers.size(),
          zone.numberOfReplicas(),
          zone.priority(),
          zone.isNeededForMajority() ? "no majority" : "majority remains");
    }
    return table;
  }

  private Table brokers(List<ClusterBroker> brokers) {
    var table = new Table("BROKER", "HEALTH", "ADDRESS", "VERSION");
    for (var broker : brokers) {
      table.row(name(broker.nodeId()), broker.health(), broker.address(), broker.version());
      for (var problem : broker.problems())
        problems.add("Broker %s: %s".formatted(name(broker.nodeId()), problem));
    }
    table.optionalColumn("ZONE", brokers.stream().map(ClusterBroker::zone).toList());
    table.optionalColumn(
        "NODE ID",
        brokers.stream().map(each -> each.hasZone() ? String.valueOf(each.nodeId()) : "").toList());
    return table;
  }

  private Table partitions(List<ClusterPartition> partitions) {
    var table = new Table("PARTITION", "HEALTH", "LEADER", "REPLICAS", "HISTORY");
    for (var partition : partitions) {
      var replicas = new StringJoiner(", ");
      String history = "";
      for (var replica : partition.replicas()) {
        replicas.add(name(replica.nodeId()) + " " + condition(replica));
        noteHistory(partition.partitionId(), replica);
        if (replica.role().equals("LEADER")) history = replica.history().state();
      }
      Object leader = partition.hasLeader() ? name(partition.leader()) : "";
      table.row(partition.partitionId(), partition.health(), leader, replicas, history);
    }
    return table;
  }

  private static String condition(Replica replica) {
    String role = replica.role().toLowerCase(Locale.ROOT);
    return replica.isHealthy() || role.equals("away") ? role : role + " (unhealthy)";
  }

  private void noteHistory(long partitionId, Replica replica) {
    var history = replica.history();
    if (history.hasProblem()) {
      problems.add(
          "History of partition %d on broker %s is %s: %s"
              .formatted(partitionId, name(replica.nodeId()), history.state(), history.problem()));
    }
    for (var gap : history.gaps()) {
      String from = gap.hasFrom() ? Output.time(gap.from()) : "the beginning";
      problems.add(
          "History of partition %d: a gap from %s to %s"
              .formatted(partitionId, from, Output.time(gap.to())));
    }
  }

  private Table exporters(List<ClusterExporter> exporters) {
    var table = new Table("EXPORTER", "PARTITION", "STATE", "POSITION", "LAG");
    for (var each : exporters) {
      String state = each.state() + (each.hasProblem() ? " (failing)" : "");
      table.row(each.exporterId(), each.partitionId(), state, each.position(), each.lag());
      if (each.hasProblem())
        problems.add(
            "Exporter %s on partition %s: %s"
                .formatted(each.exporterId(), each.partitionId(), each.problem()));
    }
    return table;
  }

  private void backups(ClusterBackups backups) {
    var table = new Table("BACKUP", "STATE", "TAKEN", "BYTES");
    for (var backup : backups.items()) {
      String bytes = "%,d".formatted(backup.sizeInBytes());
      table.row(backup.backupId(), backup.state(), Output.time(backup.createdAt()), bytes);
      if (backup.hasProblem() && !backup.foreign())
        problems.add("Backup %s: %s".formatted(backup.backupId(), backup.problem()));
    }
    table.optionalColumn(
        "OF ANOTHER CLUSTER",
        backups.items().stream().map(each -> each.foreign() ? each.clusterId() : "").toList());
    show(table);
    int shown = backups.items().size();
    long total = backups.totalItems();
    if (total > shown) output.say("%d of %d; skep backup list shows all", shown, total);
    if (backups.hasProblem()) problems.add("Backups: " + backups.problem());
    else if (total == 0) {
      output.say("");
      output.say("There are no backups%s", backups.hasStore() ? "" : ": no store is configured");
    }
  }
}
