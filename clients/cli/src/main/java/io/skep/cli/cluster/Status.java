package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "status", description = "Shows the brokers, their partitions and who leads them.")
public final class Status implements Runnable {
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = server.get("/topology");
    if (output.tookJson(answer)) return;
    output.say(
        "%d brokers, %d partitions, %d replicas of each, version %s",
        answer.path("clusterSize").asInt(),
        answer.path("partitionsCount").asInt(),
        answer.path("replicationFactor").asInt(),
        answer.path("gatewayVersion").asText());
    var table = new Table("BROKER", "ADDRESS", "VERSION", "LEADS", "FOLLOWS", "NOT WELL");
    var leaderless = new LinkedHashSet<String>();
    for (int id = 1; id <= answer.path("partitionsCount").asInt(); id++)
      leaderless.add(Integer.toString(id));
    boolean isAnyUnhealthy = false;
    for (JsonNode broker : answer.path("brokers")) {
      var leads = new ArrayList<String>();
      var follows = new ArrayList<String>();
      var unwell = new ArrayList<String>();
      for (JsonNode partition : broker.path("partitions")) {
        String id = partition.path("partitionId").asText();
        String role = partition.path("role").asText();
        if (role.equals("leader")) leads.add(id);
        if (role.equals("follower")) follows.add(id);
        if (!partition.path("health").asText().equals("healthy")) unwell.add(id);
      }
      leads.forEach(leaderless::remove);
      isAnyUnhealthy |= !unwell.isEmpty();
      table.row(
          broker.path("nodeId").asText(),
          broker.path("host").asText() + ":" + broker.path("port").asText(),
          broker.path("version").asText(),
          String.join(" ", leads),
          String.join(" ", follows),
          String.join(" ", unwell));
    }
    output.table(table);
    if (!leaderless.isEmpty())
      output.say(
          "Partitions without a leader: %s. Run 'skep cluster' for details.",
          String.join(", ", leaderless));
    else if (isAnyUnhealthy)
      output.say("Some replicas are unhealthy. Run 'skep cluster' for details.");
    int away = answer.path("clusterSize").asInt() - answer.path("brokers").size();
    if (away > 0)
      output.say(
          "%d %s away: skep cluster tells more", away, away == 1 ? "broker is" : "brokers are");
  }
}
