package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.Layout;
import io.skep.api.model.RecoveryPlan;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "recover",
    description =
        "Removes lost brokers by force, and makes the surviving brokers the cluster. Needs no majority. First make sure that the lost brokers stay down.")
public final class Recover implements Runnable {
  @Option(
      names = "--remove",
      split = ",",
      paramLabel = "ID",
      description = "All brokers that are lost, such as 1,3 or east_0,east_1")
  private @Nullable List<String> removed;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "The zone that is lost, with all its brokers")
  private @Nullable String zone;

  @Option(names = "--dry-run", description = "Only show how far the data of each partition reach")
  private boolean dryRun;

  @Option(names = "--no-wait", description = "Do not wait for the partitions to reconcile")
  private boolean noWait;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    RecoveryPlan plan = request();
    boolean isJson = output.tookJson(plan);
    if (!isJson) show(plan);
    if (dryRun || noWait) return;
    if (!plan.partitions().isEmpty() || isRecovering()) Scale.follow(monitoring, output, false);
    if (!isJson && !plan.partitions().isEmpty()) output.say("The cluster has recovered");
  }

  private RecoveryPlan request() {
    if ((removed == null) == (zone == null))
      throw new Problem("Name what is lost with either --remove or --zone");
    String query = "?force=true&dryRun=" + dryRun;
    if (zone != null)
      return new RecoveryPlan(
          monitoring.send(
              "DELETE",
              "/cluster/zones/" + URLEncoder.encode(zone, StandardCharsets.UTF_8) + query,
              null));
    ObjectNode request = Json.MAPPER.createObjectNode();
    request.putObject("brokers").putPOJO("remove", Scale.ids(removed));
    return new RecoveryPlan(monitoring.send("PATCH", "/cluster" + query, request));
  }

  /// A repeated command also waits for the first one.
  private boolean isRecovering() {
    var cluster = new Layout(monitoring.send("GET", "/cluster", null));
    return cluster.hasPendingChange()
        && cluster
            .pendingChange()
            .pending()
            .getLast()
            .operation()
            .equals("PARTITION_FORCE_RECONFIGURE");
  }

  private void show(RecoveryPlan plan) {
    if (plan.partitions().isEmpty()) {
      output.say(
          "The cluster has already recovered, and its brokers are %s. There is nothing to remove",
          plan.currentTopology().stream().map(broker -> Json.text(broker.id())).toList());
      return;
    }
    var table =
        new Table("PARTITION", "BROKER", "LAST INDEX", "LAST COMMAND", "ACKNOWLEDGED COMMANDS");
    for (var each : plan.partitions())
      table.row(
          each.partitionId(),
          Json.text(each.brokerId()),
          each.lastIndex(),
          each.hasLastCommandAt() ? Output.time(each.lastCommandAt()) : "unknown",
          each.complete() ? "all are kept" : "later ones are lost");
    output.table(table);
    plan.warnings().forEach(warning -> output.say("Warning: %s", warning));
  }
}
