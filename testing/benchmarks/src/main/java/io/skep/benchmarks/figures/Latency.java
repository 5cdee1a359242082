package io.skep.benchmarks.figures;

import java.io.IOException;

/// The latency of `task` at a fixed rate.
final class Latency {
  private Latency() {}

  static void header() {
    Table.header("Cluster", "Instances per second", "Median (ms)", "p99 (ms)", "p99 / median");
  }

  static void measure(Plan plan, String cluster, Broker broker, int rate) throws IOException {
    var median = new Samples();
    var p99 = new Samples();
    for (int round = 0; round < plan.rounds(); round++) {
      // The second of warm-up is for opening the connection and deploying the process.
      Load load = Load.run(plan, broker, plan.seconds(), "--rate", "" + rate, "--warm-up", "1");
      median.add(load.medianMs());
      p99.add(load.p99Ms());
    }
    Table.row(cluster, Samples.rounded(rate), median, p99, p99.relativeTo(median));
  }
}
