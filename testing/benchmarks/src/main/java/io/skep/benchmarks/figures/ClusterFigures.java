package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;

/// Throughput and latency of three fully replicated brokers, and what idempotency keys cost there.
final class ClusterFigures {
  private ClusterFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    try (var single = new Broker(plan);
        var cluster = new ThreeBrokers(plan)) {
      cluster.start();
      Broker first = cluster.first();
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
}
