package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "cluster",
    description = "Shows how brokers, partitions, histories, exporters and backups are.")
public final class Cluster implements Runnable {
  @Option(names = "--check", description = "Fails unless the cluster is healthy")
  private boolean check;

  @Mixin private Server server;
  @Mixin private Output output;

  /// Told whole below the tables, which would cut them short.
  private final List<String> problems = new ArrayList<>();

  @Override
  public void run() {
    JsonNode answer = server.get("/cluster");
    boolean isHealthy = answer.path("isHealthy").asBoolean();
    if (!output.tookJson(answer)) {
      output.say("The cluster is %s", isHealthy ? "healthy" : "not healthy");
      if (answer.path("brokers").isEmpty()) problems.add("The gateway knows no broker");
      show(brokers(answer.path("brokers")));
      show(partitions(answer.path("partitions")));
      show(exporters(answer.path("exporters")));
      backups(answer.path("backups"));
      if (!problems.isEmpty()) output.say("");
      problems.stream().distinct().forEach(problem -> output.say("%s", Table.whole(problem)));
    }
    if (check && !isHealthy) throw new Problem("Expected a healthy cluster, but it is not");
  }

  private void show(Table table) {
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }

  private Table brokers(JsonNode brokers) {
    var table = new Table("BROKER", "HEALTH", "ADDRESS", "VERSION");
    for (JsonNode broker : brokers) {
      table.row(cells(broker, "nodeId", "health", "address", "version"));
      for (JsonNode problem : broker.path("problems"))
        problems.add("Broker %s: %s".formatted(broker.path("nodeId"), problem.asText()));
    }
    return table;
  }

  private Table partitions(JsonNode partitions) {
    var table = new Table("PARTITION", "HEALTH", "LEADER", "REPLICAS", "HISTORY");
    for (JsonNode partition : partitions) {
      var replicas = new StringJoiner(", ");
      String history = "";
      for (JsonNode replica : partition.path("replicas")) {
        replicas.add(replica.path("nodeId") + " " + condition(replica));
        noteHistory(partition.path("partitionId").asInt(), replica);
        if (replica.path("role").asText().equals("LEADER"))
          history = Output.text(replica.path("history"), "state");
      }
      List<String> cells = cells(partition, "partitionId", "health", "leader");
      cells.addAll(List.of(replicas.toString(), history));
      table.row(cells);
    }
    return table;
  }

  private static String condition(JsonNode replica) {
    String role = replica.path("role").asText().toLowerCase(Locale.ROOT);
    return replica.path("isHealthy").asBoolean() || role.equals("away")
        ? role
        : role + " (unhealthy)";
  }

  private void noteHistory(int partitionId, JsonNode replica) {
    JsonNode history = replica.path("history");
    if (history.hasNonNull("problem")) {
      problems.add(
          "History of partition %d on broker %s is %s: %s"
              .formatted(
                  partitionId,
                  replica.path("nodeId"),
                  Output.text(history, "state"),
                  Output.text(history, "problem")));
    }
    for (JsonNode gap : history.path("gaps")) {
      String from = gap.hasNonNull("from") ? Output.text(gap, "from") : "the beginning";
      problems.add(
          "History of partition %d: a gap from %s to %s"
              .formatted(partitionId, from, Output.text(gap, "to")));
    }
  }

  private Table exporters(JsonNode exporters) {
    var table = new Table("EXPORTER", "PARTITION", "STATE", "POSITION", "LAG");
    for (JsonNode exporter : exporters) {
      List<String> cells = cells(exporter, "exporterId", "partitionId", "state", "position", "lag");
      if (exporter.hasNonNull("problem")) {
        cells.set(2, cells.get(2) + " (failing)");
        problems.add(
            "Exporter %s on partition %s: %s"
                .formatted(cells.get(0), cells.get(1), Output.text(exporter, "problem")));
      }
      table.row(cells);
    }
    return table;
  }

  private void backups(JsonNode backups) {
    var table = new Table("BACKUP", "STATE", "TAKEN", "BYTES");
    for (JsonNode backup : backups.path("items")) {
      List<String> cells = cells(backup, "backupId", "state", "createdAt");
      cells.add("%,d".formatted(backup.path("sizeInBytes").asLong()));
      table.row(cells);
      if (backup.hasNonNull("problem"))
        problems.add("Backup %s: %s".formatted(cells.get(0), Output.text(backup, "problem")));
    }
    show(table);
    int shown = backups.path("items").size();
    int total = backups.path("totalItems").asInt();
    if (total > shown) output.say("%d of %d; skep backups shows all", shown, total);
    if (backups.hasNonNull("problem")) problems.add("Backups: " + Output.text(backups, "problem"));
    else if (total == 0) {
      output.say("");
      output.say(
          "There are no backups%s",
          backups.path("hasStore").asBoolean() ? "" : ": no store is configured");
    }
  }

  private static List<String> cells(JsonNode item, String... fields) {
    var cells = new ArrayList<String>();
    for (String field : fields) cells.add(Output.text(item, field));
    return cells;
  }
}
