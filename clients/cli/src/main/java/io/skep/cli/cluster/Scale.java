package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "scale",
    description =
        "Adds and removes brokers, replicas and partitions while the cluster works. Without options it follows the change under way.")
public final class Scale implements Runnable {
  private static final long LOOK_MS = 200;

  @Option(names = "--add", split = ",", paramLabel = "ID", description = "Brokers to add")
  private @Nullable List<Integer> added;

  @Option(names = "--remove", split = ",", paramLabel = "ID", description = "Brokers to remove")
  private @Nullable List<Integer> removed;

  @Option(names = "--partitions", paramLabel = "N", description = "How many there should be")
  private @Nullable Integer partitions;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "How many each partition should have")
  private @Nullable Integer replicas;

  @Option(names = "--dry-run", description = "Shows the steps, and takes none")
  private boolean dryRun;

  @Option(names = "--cancel", description = "Gives up the rest of the change under way")
  private boolean cancel;

  @Option(names = "--no-wait", description = "Returns without following the change to its end")
  private boolean noWait;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean isChange = added != null || removed != null || partitions != null || replicas != null;
    if (cancel && (isChange || dryRun))
      throw new Problem(
          "Expected --cancel without another change or --dry-run: do one after the other");
    if (cancel) cancel();
    if (isChange || dryRun) change();
    else show(follow());
  }

  private void cancel() {
    JsonNode change = cluster().path("pendingChange");
    if (change.isMissingNode())
      throw new Problem("Expected a change to cancel, but none is under way");
    monitoring.send("DELETE", "/cluster/changes/" + change.path("id").asLong(), null);
  }

  private void change() {
    ObjectNode request = Json.MAPPER.createObjectNode();
    request.putObject("brokers").putPOJO("add", added).putPOJO("remove", removed);
    request.putObject("partitions").put("count", partitions).put("replicationFactor", replicas);
    JsonNode plan = monitoring.send("PATCH", "/cluster?dryRun=" + dryRun, request);
    JsonNode steps = plan.path("plannedChanges");
    if (dryRun || noWait || steps.isEmpty()) {
      if (output.tookJson(plan)) return;
      if (steps.isEmpty()) output.say("The cluster is like that already");
      steps.forEach(step -> output.say("%s", describe(step)));
      plan.path("warnings").forEach(warning -> output.say("Warning: %s", warning.asText()));
      return;
    }
    JsonNode cluster = follow();
    show(cluster);
    if (cluster.path("lastChange").path("status").asText().equals("CANCELLED"))
      throw new Problem(
          "Expected change %s to be completed, but it was cancelled"
              .formatted(plan.path("changeId")));
  }

  private JsonNode cluster() {
    return monitoring.send("GET", "/cluster", null);
  }

  private JsonNode follow() {
    String told = "";
    while (true) {
      JsonNode cluster = cluster();
      JsonNode change = cluster.path("pendingChange");
      if (change.isMissingNode()) return cluster;
      String line = progress(change);
      if (!line.equals(told)) output.progress(line);
      if (noWait) return cluster;
      told = line;
      try {
        Thread.sleep(LOOK_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new Problem("Interrupted. The change goes on: skep scale follows it", e);
      }
    }
  }

  private static String progress(JsonNode change) {
    int done = change.path("completed").size();
    JsonNode pending = change.path("pending");
    String waitingFor = Output.text(change, "waitingFor");
    return "Step %d of %d: %s%s"
        .formatted(
            done + 1,
            done + pending.size(),
            describe(pending.path(0)),
            waitingFor.isEmpty() ? "" : "; waits for " + waitingFor);
  }

  private static String describe(JsonNode step) {
    return step.path("operation").asText()
        + (step.has("partitionId") ? ", partition " + step.path("partitionId") : "")
        + (step.has("brokerId") ? ", broker " + step.path("brokerId") : "");
  }

  private void show(JsonNode cluster) {
    if (output.tookJson(cluster)) return;
    var table = new Table("BROKER", "PARTITIONS");
    for (JsonNode broker : cluster.path("brokers"))
      table.row(
          List.of(
              Output.text(broker, "id"),
              String.join(", ", broker.path("partitions").findValuesAsText("id"))));
    output.table(table);
  }
}
