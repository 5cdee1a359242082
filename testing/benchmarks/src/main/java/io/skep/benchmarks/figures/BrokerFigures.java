package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;

/// Throughput and latency of one broker, and what partitions, the history and an exporter cost.
final class BrokerFigures {
  private static final String PARTITIONS = "zeebe.broker.cluster.partitionsCount=";
  private static final String NO_HISTORY = "skep.broker.history.enabled=false";
  private static final String EXPORTER = "zeebe.broker.exporters.bench.";

  private BrokerFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    try (var base = new Broker(plan)) {
      base.start();
      new Variant(plan, base).run(plan.warmUp());
      partitions(plan, base);
      historyAndExporter(plan, base);
      Latency.header();
      for (int rate : List.of(100, 1_000)) Latency.measure(plan, "one broker", base, rate);
    }
  }

  private static void partitions(Plan plan, Broker base) throws IOException, InterruptedException {
    try (var some = new Broker(plan, PARTITIONS + 8);
        var many = new Broker(plan, PARTITIONS + 64)) {
      some.start();
      many.start();
      var one = new Variant(plan, base);
      var eight = new Variant(plan, some);
      var sixtyFour = new Variant(plan, many);
      eight.run(plan.warmUp());
      sixtyFour.run(plan.warmUp());
      Variant.alternate(plan, List.of(eight, one, sixtyFour));
      Table.header("Partitions", "Instances per second", "Relative to one partition");
      Table.row(1, one.perSecond, 1);
      Table.row(8, eight.perSecond, eight.perSecond.relativeTo(one.perSecond));
      Table.row(64, sixtyFour.perSecond, sixtyFour.perSecond.relativeTo(one.perSecond));
    }
  }

  private static void historyAndExporter(Plan plan, Broker base)
      throws IOException, InterruptedException {
    try (var plain = new Broker(plan, NO_HISTORY);
        var exporting =
            new Broker(
                plan,
                NO_HISTORY,
                EXPORTER + "className=AcknowledgingExporter",
                EXPORTER + "jarPath=" + plan.work().resolve("exporter.jar"))) {
      plain.start();
      exporting.start();
      var history = new Variant(plan, base);
      var without = new Variant(plan, plain).withoutHistory();
      var exporter = new Variant(plan, exporting).withoutHistory();
      var ten = new Variant(plan, base, "--scenario", "ten-tasks");
      var tenWithout = new Variant(plan, plain, "--scenario", "ten-tasks").withoutHistory();
      var realistic =
          new Variant(plan, base, "--scenario", "realistic", "--rest-address", base.address(8080));
      for (Variant variant : List.of(without, exporter, realistic)) variant.run(plan.warmUp());
      for (Variant variant : List.of(ten, tenWithout)) variant.run(plan.seconds());
      Variant.alternate(plan, List.of(history, without, exporter, ten, tenWithout, realistic));
      Table.header("Scenario", "Broker", "Instances per second", "Relative to no history");
      Table.row("`task`", "no history", without.perSecond, 1);
      row("`task`", "history", history, without);
      row("`task`", "no history, an exporter that only acknowledges", exporter, without);
      Table.row("`ten-tasks`", "no history", tenWithout.perSecond, 1);
      row("`ten-tasks`", "history", ten, tenWithout);
      Table.row("`realistic`", "history", realistic.perSecond, "");
    }
  }

  private static void row(String scenario, String broker, Variant variant, Variant base) {
    Table.row(scenario, broker, variant.perSecond, variant.perSecond.relativeTo(base.perSecond));
  }
}
