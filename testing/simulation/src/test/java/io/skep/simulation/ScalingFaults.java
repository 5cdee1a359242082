package io.skep.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/// Injects one fault after the other. Each ends by itself within seconds, and they may overlap.
final class ScalingFaults {
  private static final long LONGEST_MS = 5_000;

  private final ScalingCluster cluster;
  private final SplittableRandom random;
  private final IntPredicate isWanted;
  private final long longestGapMs;
  private boolean isStopped;

  /// @param isWanted whether a broker that has crashed is to start again
  /// @param longestGapMs between two faults
  ScalingFaults(ScalingCluster cluster, IntPredicate isWanted, long longestGapMs) {
    this.cluster = cluster;
    this.isWanted = isWanted;
    this.longestGapMs = longestGapMs;
    random = cluster.random().split();
  }

  void start() {
    if (isStopped) return;
    cluster.timeline().in(1 + random.nextLong(longestGapMs), this::start);
    List<ScalingBroker> brokers = List.copyOf(cluster.brokers.values());
    if (brokers.isEmpty()) return;
    ScalingBroker broker = any(brokers);
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> crash(broker.nodeId());
      case 3 -> {
        // At most five at once: restarting a large cluster takes much of a run's time.
        for (int i = 0; i < 5; i++) crash(any(brokers).nodeId());
      }
      case 4 -> crashGateway(random.nextInt(ScalingCluster.GATEWAYS));
      case 5 -> pause(broker.machine());
      case 6, 7 -> cut(broker.machine(), machines(), true);
      case 8, 9 -> cut(any(machines()), List.of(any(machines())), random.nextBoolean());
      default -> loseMessages();
    }
  }

  void stop() {
    isStopped = true;
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private List<Machine> machines() {
    var machines = new ArrayList<Machine>();
    cluster.brokers.values().forEach(broker -> machines.add(broker.machine()));
    cluster.gateways.values().forEach(gateway -> machines.add(gateway.machine));
    return machines;
  }

  private void later(Runnable repair) {
    cluster.timeline().in(1 + random.nextLong(LONGEST_MS), repair);
  }

  private void crash(int nodeId) {
    cluster.crashBroker(nodeId);
    later(
        () -> {
          if (isWanted.test(nodeId)) cluster.startBroker(nodeId);
        });
  }

  private void crashGateway(int number) {
    cluster.crashGateway(number);
    later(() -> cluster.startGateway(number));
  }

  private void pause(Machine machine) {
    cluster.note(machine.name + " pauses");
    machine.pause();
    later(machine::resume);
  }

  private void cut(Machine from, List<Machine> others, boolean isBothWays) {
    cluster.note(from.name + " is cut off from " + others.stream().map(to -> to.name).toList());
    Network network = cluster.network();
    for (Machine other : others) {
      network.cut(from.name, other.name);
      if (isBothWays) network.cut(other.name, from.name);
    }
    later(
        () -> {
          for (Machine other : others) {
            network.mend(from.name, other.name);
            network.mend(other.name, from.name);
          }
        });
  }

  private void loseMessages() {
    cluster.note("the network loses messages");
    cluster
        .network()
        .behave(random.nextDouble(0.1), random.nextDouble(0.1), random.nextLong(3, 80));
    later(() -> cluster.network().behave(0, 0, 3));
  }
}
