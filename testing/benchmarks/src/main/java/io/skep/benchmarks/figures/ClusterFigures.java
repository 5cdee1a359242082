package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;

/// Throughput and latency of three fully replicated brokers, and what idempotency keys cost there.
final class ClusterFigures {
  private static final String CLUSTER = "zeebe.broker.cluster.";

  private ClusterFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    try (var single = new Broker(plan);
        var first = member(plan, 0);
        var second = member(plan, 1);
        var third = member(plan, 2)) {
      List<Broker> members = List.of(first, second, third);
      for (Broker member : members)
        member.with(CLUSTER + "initialContactPoints=" + first.address(26502)).launch();
      for (Broker member : members) member.awaitReady();
      single.start();
      var one = new Variant(plan, single);
      var three = new Variant(plan, first);
      var keys = new Variant(plan, first, "--idempotency-keys");
      one.run(plan.warmUp());
      // The compilers of three JVMs share the cores.
      three.run(3 * plan.warmUp());
      keys.run(plan.warmUp());
      Variant.alternate(plan, List.of(one, three, keys));
      Table.header("Cluster", "Instances per second", "Relative to the row above");
      Table.row("one broker", one.perSecond, "");
      Table.row("three brokers", three.perSecond, three.perSecond.relativeTo(one.perSecond));
      Table.row(
          "three brokers, an idempotency key on each command",
          keys.perSecond,
          keys.perSecond.relativeTo(three.perSecond));
      Latency.header();
      Latency.measure(plan, "three brokers", first, 100);
    }
  }

  private static Broker member(Plan plan, int nodeId) {
    return new Broker(
        plan,
        CLUSTER + "nodeId=" + nodeId,
        CLUSTER + "clusterSize=3",
        CLUSTER + "replicationFactor=3",
        CLUSTER + "partitionsCount=3");
  }
}
