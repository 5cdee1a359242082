package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.simulation.ScalingDirectory.LogName;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// An operator who scales a cluster while clients work and faults occur.
final class ScalingRun {
  private static final long LOOK_MS = 100;

  /// How long a change or the clients may make no progress, far longer than any fault lasts.
  private static final long PATIENCE_MS = 180_000;

  final ScalingClients clients;
  private final ScalingCluster cluster;
  private final ScalingFaults faults;
  private final SplittableRandom random;

  /// The brokers that should be running.
  private final Set<Integer> wanted = new TreeSet<>();

  private int openRequests;

  /// @param paceMs the longest pause of a client
  /// @param faultGapMs the longest time between two faults
  ScalingRun(ScalingCluster cluster, long paceMs, long faultGapMs) {
    this.cluster = cluster;
    random = cluster.random().split();
    clients = new ScalingClients(cluster, paceMs);
    faults = new ScalingFaults(cluster, wanted::contains, faultGapMs);
    wanted.addAll(cluster.layout().brokers());
  }

  /// Deploys the processes, and starts the clients and then the faults.
  ///
  /// @param keys see [ScalingClients#start]
  void start(int keys) {
    pass(3_000);
    clients.deploy();
    await(clients::isDeployed, () -> "the deployment");
    pass(1_000);
    clients.start(keys);
    pass(2_000);
    faults.start();
  }

  /// Changes the cluster, and stops the brokers that it has removed.
  void scale(ScalingSize size) {
    begin(size);
    awaitEnd();
    assertEquals(List.of(), ChangePlan.steps(cluster.layout(), size.request()));
    assertEquals(size.partitions(), cluster.layout().slotOwnerCount(), "partitions with slots");
  }

  /// Begins a change, and cancels it within seconds unless it has ended.
  void scaleAndCancel(ScalingSize size) {
    begin(size);
    pass(random.nextLong(4_000));
    await(
        () -> {
          ClusterLayout layout = cluster.layout();
          if (layout.step() == null || layout.change().isCancelled()) return true;
          request(changes -> changes.cancel(layout.change().id()));
          return false;
        },
        () -> "the cancellation");
    awaitEnd();
  }

  private void begin(ScalingSize size) {
    cluster.note("scaling to " + size);
    wanted.addAll(size.brokers());
    size.brokers().forEach(cluster::startBroker);
    ClusterLayout before = cluster.layout();
    if (ChangePlan.steps(before, size.request()).isEmpty()) return;
    await(
        () -> {
          if (cluster.layout().version() > before.version()) return true;
          request(changes -> changes.begin(size.request(), false));
          return false;
        },
        () -> "the change to begin");
    // A request that is still open must not begin the change again after it has ended.
    await(() -> openRequests == 0, () -> "the answer");
  }

  /// Sends a request unless one is open. The layouts that brokers store show its outcome.
  private void request(Function<ClusterChanges, CompletionStage<?>> call) {
    GatewayProcess gateway = cluster.gateways.get(random.nextInt(ScalingCluster.GATEWAYS));
    if (gateway == null || openRequests > 0) return;
    openRequests++;
    var answer = call.apply(gateway.changes).toCompletableFuture();
    poll(() -> answer.isDone() || !gateway.isUp(), () -> openRequests--);
  }

  private void poll(BooleanSupplier condition, Runnable then) {
    cluster.timeline().in(LOOK_MS, condition.getAsBoolean() ? then : () -> poll(condition, then));
  }

  private void awaitEnd() {
    while (cluster.layout().step() != null) {
      long version = cluster.layout().version();
      await(() -> cluster.layout().version() > version, this::steps);
    }
    await(() -> openRequests == 0, () -> "the answer");
    wanted.retainAll(cluster.layout().brokers());
    // The gateways must know a broker that stays.
    await(this::knowGatewaysTheLayout, () -> "the gateways to get the layout");
    for (int nodeId : List.copyOf(cluster.brokers.keySet()))
      if (!wanted.contains(nodeId)) cluster.crashBroker(nodeId);
  }

  private boolean knowGatewaysTheLayout() {
    return cluster.gateways.values().stream()
        .map(gateway -> gateway.member.topology())
        .allMatch(seen -> seen.brokers().stream().anyMatch(each -> wanted.contains(each.nodeId())));
  }

  private String steps() {
    return cluster.layout().runningSteps()
        + cluster.brokers.values().stream()
            .limit(1)
            .map(broker -> ", which wait for " + broker.plan.layout().waitingFor())
            .collect(Collectors.joining());
  }

  /// Ends the faults, and checks that all work finishes and that the logs are as the layout says.
  void finish() {
    faults.stop();
    clients.end();
    await(() -> clients.unfinished().isEmpty(), clients::unfinished);
    await(() -> misplaced().isEmpty(), this::misplaced);
  }

  /// The first difference between the layout and the logs, empty if there is none.
  private String misplaced() {
    ClusterLayout layout = cluster.layout();
    for (int nodeId : layout.brokers()) {
      ScalingBroker broker = cluster.broker(nodeId);
      if (broker == null) return "broker %d to start".formatted(nodeId);
      List<PartitionLayout> held = layout.heldBy(nodeId);
      if (broker.logs.size() != held.size()) return "broker %d to hold %s".formatted(nodeId, held);
      for (PartitionLayout partition : held) {
        int id = partition.partitionId();
        ScalingLog log = broker.logs.get(LogName.in(layout, id));
        if (log == null || !layout.holders(id).equals(new TreeSet<>(log.raft.voters())))
          return "broker %d to have the voters of %s".formatted(nodeId, partition);
      }
    }
    return "";
  }

  void pass(long ms) {
    Timeline timeline = cluster.timeline();
    long untilMs = timeline.nowMs() + ms;
    while (timeline.step(untilMs)) {}
  }

  private void await(BooleanSupplier condition, Supplier<String> what) {
    for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += LOOK_MS) {
      if (waitedMs > PATIENCE_MS) throw new AssertionError("still waiting for " + what.get());
      pass(LOOK_MS);
    }
  }
}
