package io.skep.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.Layout;
import io.skep.api.model.LayoutChange;
import io.skep.api.model.LayoutPlan;
import io.skep.api.model.LayoutStep;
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
        "Adds and removes brokers, replicas and partitions in a running cluster. Without options, shows the progress of the current change.")
public final class Scale implements Runnable {
  private static final long LOOK_MS = 200;

  @Option(
      names = "--add",
      split = ",",
      paramLabel = "ID",
      description = "Brokers to add, such as 3 or east_1")
  private @Nullable List<String> added;

  @Option(names = "--remove", split = ",", paramLabel = "ID", description = "Brokers to remove")
  private @Nullable List<String> removed;

  @Option(names = "--partitions", paramLabel = "N", description = "Target number of partitions")
  private @Nullable Integer partitions;

  @Option(
      names = {"--replicas", "--replication-factor"},
      paramLabel = "N",
      description = "Target replication factor")
  private @Nullable Integer replicas;

  @Option(names = "--dry-run", description = "Show the steps without performing them")
  private boolean dryRun;

  @Option(names = "--cancel", description = "Cancel the remaining steps of the current change")
  private boolean cancel;

  @Option(names = "--no-wait", description = "Do not wait for the change to finish")
  private boolean noWait;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean isChange = added != null || removed != null || partitions != null || replicas != null;
    if (cancel) cancel();
    if (isChange) change();
    else show(follow());
  }

  private void cancel() {
    Layout cluster = cluster();
    if (!cluster.hasPendingChange()) throw new Problem("There is no change to cancel");
    monitoring.send("DELETE", "/cluster/changes/" + cluster.pendingChange().id(), null);
    output.progress(
        "Canceling change %s. Finished steps are kept, so partitions may have extra replicas until the next change"
            .formatted(cluster.pendingChange().id()));
  }

  private void change() {
    ObjectNode request = Json.MAPPER.createObjectNode();
    request.putObject("brokers").putPOJO("add", ids(added)).putPOJO("remove", ids(removed));
    request.putObject("partitions").put("count", partitions).put("replicationFactor", replicas);
    var plan = new LayoutPlan(monitoring.send("PATCH", "/cluster?dryRun=" + dryRun, request));
    var steps = plan.plannedChanges();
    if (dryRun || noWait || steps.isEmpty()) {
      if (output.tookJson(plan)) return;
      if (steps.isEmpty()) output.say("The cluster already has this configuration");
      steps.forEach(step -> output.say("%s", describe(step)));
      plan.warnings().forEach(warning -> output.say("Warning: %s", warning));
      return;
    }
    Layout cluster = follow();
    show(cluster);
    if (cluster.lastChange().status().equals("CANCELLED"))
      throw new Problem("Change %s was canceled before it completed".formatted(plan.changeId()));
  }

  /// The API takes a node ID as a number, and a name as a text.
  static @Nullable List<Object> ids(@Nullable List<String> brokers) {
    if (brokers == null) return null;
    return brokers.stream()
        .<Object>map(id -> id.matches("[0-9]{1,9}") ? Integer.valueOf(id) : id)
        .toList();
  }

  private Layout cluster() {
    return new Layout(monitoring.send("GET", "/cluster", null));
  }

  private Layout follow() {
    return follow(monitoring, output, noWait);
  }

  /// Shows the progress of the current change until it has ended, or only once.
  static Layout follow(Monitoring monitoring, Output output, boolean noWait) {
    String told = "";
    while (true) {
      var cluster = new Layout(monitoring.send("GET", "/cluster", null));
      if (!cluster.hasPendingChange()) return cluster;
      String line = progress(cluster.pendingChange());
      if (!line.equals(told)) output.progress(line);
      if (noWait) return cluster;
      told = line;
      try {
        Thread.sleep(LOOK_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new Problem(
            "Interrupted. The change continues: run 'skep cluster progress' to follow it", e);
      }
    }
  }

  private static String progress(LayoutChange change) {
    int done = change.completed().size();
    var pending = change.pending();
    int others = change.hasRunning() ? change.running() - 1 : 0;
    String waitingFor = change.waitingFor();
    return "Step %d of %d: %s%s%s"
        .formatted(
            done + 1,
            done + pending.size(),
            describe(pending.getFirst()),
            others > 0 ? ", and %d more".formatted(others) : "",
            waitingFor.isEmpty() ? "" : "; waiting for " + waitingFor);
  }

  private static String describe(LayoutStep step) {
    return step.operation()
        + (step.hasPartitionId() ? ", partition " + step.partitionId() : "")
        + (step.hasPartitionCount() ? toPartitions(step.partitionCount()) : "")
        + (step.hasBrokerId() ? ", broker " + Json.text(step.brokerId()) : "");
  }

  private static String toPartitions(long count) {
    return count == 1 ? ", to partition 1" : ", to partitions 1 to " + count;
  }

  private void show(Layout cluster) {
    if (output.tookJson(cluster)) return;
    var table = new Table("BROKER", "PARTITIONS");
    for (var broker : cluster.brokers()) {
      var ids = broker.partitions().stream().map(each -> String.valueOf(each.id()));
      table.row(Json.text(broker.id()), String.join(", ", ids.toList()));
    }
    output.table(table);
    if (cluster.hasSlots() && !cluster.hasPendingChange()) showSlots(cluster);
  }

  private void showSlots(Layout cluster) {
    int owners = cluster.slots().perPartition().size();
    int count =
        cluster.brokers().stream()
            .flatMap(broker -> broker.partitions().stream())
            .mapToInt(each -> each.id())
            .max()
            .orElse(owners);
    output.say(
        "Messages and business IDs: %d slots on %d of %d partitions%s",
        cluster.slots().count(),
        owners,
        count,
        owners < count
            ? ". To use all, run 'skep cluster scale --partitions %d'".formatted(count)
            : "");
  }
}
