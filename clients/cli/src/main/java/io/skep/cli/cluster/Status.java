package io.skep.cli.cluster;

import io.skep.api.model.Topology;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "status",
    description = "Shows the brokers and the partitions that they lead or follow.")
public final class Status implements Runnable {
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = new Topology(server.get("/topology"));
    if (output.tookJson(answer)) return;
    output.say(
        "%s, %s, replication factor %d, compatible with Zeebe %s",
        Operation.counted(answer.clusterSize(), "broker"),
        Operation.counted(answer.partitionsCount(), "partition"),
        answer.replicationFactor(),
        answer.gatewayVersion());
    var table = new Table("BROKER", "ADDRESS", "VERSION", "LEADS", "FOLLOWS", "UNHEALTHY");
    var leaderless = new LinkedHashSet<String>();
    for (int id = 1; id <= answer.partitionsCount(); id++) leaderless.add(Integer.toString(id));
    boolean isAnyUnhealthy = false;
    for (var broker : answer.brokers()) {
      var leads = new ArrayList<String>();
      var follows = new ArrayList<String>();
      var unwell = new ArrayList<String>();
      for (var partition : broker.partitions()) {
        String id = String.valueOf(partition.partitionId());
        String role = partition.role();
        if (role.equals("leader")) leads.add(id);
        if (role.equals("follower")) follows.add(id);
        if (!partition.health().equals("healthy")) unwell.add(id);
      }
      leads.forEach(leaderless::remove);
      isAnyUnhealthy |= !unwell.isEmpty();
      table.row(
          broker.hasBrokerId() ? broker.brokerId() : broker.nodeId(),
          broker.host() + ":" + broker.port(),
          broker.version(),
          String.join(" ", leads),
          String.join(" ", follows),
          String.join(" ", unwell));
    }
    output.table(table);
    if (!leaderless.isEmpty())
      output.say(
          "Partitions without a leader: %s. Run 'skep cluster show' for details.",
          String.join(", ", leaderless));
    else if (isAnyUnhealthy)
      output.say("Some replicas are unhealthy. Run 'skep cluster show' for details.");
    int away = answer.clusterSize() - answer.brokers().size();
    if (away > 0)
      output.say(
          "%d %s unreachable. Run 'skep cluster show' for details.",
          away, away == 1 ? "broker is" : "brokers are");
  }
}
