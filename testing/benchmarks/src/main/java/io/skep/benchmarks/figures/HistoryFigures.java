package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;

/// The throughput of one broker with and without the history, with an exporter, and in the last
/// release. Segments are closed and instances expire meanwhile. Each broker is paused between its
/// own rounds, so that it alone pays for that work.
final class HistoryFigures {
  private static final String NO_HISTORY = "skep.broker.history.enabled=false";
  private static final String EXPORTER = "zeebe.broker.exporters.bench.";

  /// A count makes instances expire while their own broker is under load, unlike a time.
  private static final String KEEP = "skep.broker.history.keepInstances=";

  private static final String SEGMENTS = "skep.broker.history.segmentSize=";

  /// An order and the process that it calls.
  private static final int INSTANCES_PER_ORDER = 2;

  private HistoryFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    String jar = EXPORTER + "jarPath=" + plan.work().resolve("exporter.jar");
    try (var current = new Broker(plan, KEEP + 50_000, SEGMENTS + "1MB");
        var plain = new Broker(plan, NO_HISTORY);
        var exporting =
            new Broker(plan, NO_HISTORY, EXPORTER + "className=AcknowledgingExporter", jar);
        var former = new Broker(plan.ofRelease("eaff9ec83"), KEEP + 50_000, SEGMENTS + "1MB")) {
      for (Broker broker : List.of(current, plain, exporting, former)) {
        broker.start();
        broker.pause();
      }
      var orders = realistic(plan, current);
      var ordersWithout = realistic(plan, plain).withoutHistory();
      var formerOrders = realistic(plan, former);
      var task = new Variant(plan, current);
      var taskWithout = new Variant(plan, plain).withoutHistory();
      var formerTask = new Variant(plan, former);
      var exporter = new Variant(plan, exporting).withoutHistory();
      var ten = new Variant(plan, current, "--scenario", "ten-tasks");
      var tenWithout = new Variant(plan, plain, "--scenario", "ten-tasks").withoutHistory();
      for (Variant each : List.of(exporter, formerOrders, ordersWithout, orders))
        each.run(plan.warmUp());
      // So far the history has only orders.
      OptionalDouble keptBytes = current.segmentBytesPerInstance();
      for (Variant each : List.of(formerTask, taskWithout, task))
        each.run(Math.ceilDiv(plan.warmUp(), 2));
      for (Variant each : List.of(tenWithout, ten, ordersWithout, orders)) each.run(plan.seconds());
      Variant.alternate(
          plan,
          List.of(
              formerOrders,
              orders,
              ordersWithout,
              formerTask,
              task,
              taskWithout,
              exporter,
              ten,
              tenWithout));
      Table.header(
          "Scenario",
          "Broker",
          "Instances per second",
          "Compared with",
          "Its rate",
          "Ratio",
          "KB more written");
      row("`realistic`", "history", orders, "no history", ordersWithout);
      row("`realistic`", "history", orders, "release 0.5", formerOrders);
      row("`task`", "history", task, "no history", taskWithout);
      row("`task`", "history", task, "release 0.5", formerTask);
      row("`task`", "an exporter that only acknowledges", exporter, "none", taskWithout);
      row("`ten-tasks`", "history", ten, "no history", tenWithout);
      kept(keptBytes);
    }
  }

  private static Variant realistic(Plan plan, Broker broker) {
    return new Variant(
        plan, broker, "--scenario", "realistic", "--rest-address", broker.address(8080));
  }

  private static void row(
      String scenario, String broker, Variant variant, String other, Variant base) {
    Table.row(
        scenario,
        broker,
        variant.perSecond,
        other,
        base.perSecond,
        variant.perSecond.relativeTo(base.perSecond),
        Samples.rounded(variant.writtenKb.median() - base.writtenKb.median()));
  }

  private static void kept(OptionalDouble bytesPerInstance) {
    Table.header("Scenario", "Bytes kept in segments for each");
    Table.row(
        "`realistic`",
        bytesPerInstance.isEmpty()
            ? "unknown: the warm-up filled no segment"
            : Samples.rounded(INSTANCES_PER_ORDER * bytesPerInstance.getAsDouble()));
  }
}
