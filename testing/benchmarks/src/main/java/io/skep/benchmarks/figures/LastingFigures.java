package io.skep.benchmarks.figures;

import io.skep.load.LastingStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What an order of the scenario `lasting` costs while many others wait, compared with a broker on
/// which each order continues at once. Each broker is paused between its own rounds, so that it
/// alone pays for its background work.
final class LastingFigures {
  private static final Pattern SEARCH = Pattern.compile("\"search\": \"([a-z-]+)\".*");

  private final Plan plan;
  private final Broker broker;
  private final String name;
  private final List<String> options = new ArrayList<>(List.of("--scenario", "lasting"));
  private final Samples perSecond = new Samples();
  private final Samples cpuMs = new Samples();
  private final Samples diskKb = new Samples();
  private final Latencies steps = new Latencies();
  private final Map<String, Latencies> searches = new TreeMap<>();

  private record Latencies(Samples medianMs, Samples p99Ms) {
    Latencies() {
      this(new Samples(), new Samples());
    }

    void add(double median, double p99) {
      medianMs.add(median);
      p99Ms.add(p99);
    }
  }

  /// @param rate orders per second, or 0 for as many as possible
  private LastingFigures(Plan plan, Broker broker, int waiting, int rate, int searchers) {
    this.plan = plan;
    this.broker = broker;
    name =
        "%d waiting, %s, %d searchers"
            .formatted(waiting, rate == 0 ? "saturated" : rate + " per second", searchers);
    options.addAll(List.of("--waiting=" + waiting, "--searchers=" + searchers));
    options.add("--rest-address=" + broker.address(8080));
    if (rate > 0) options.add("--rate=" + rate * LastingStep.PER_ORDER);
  }

  /// @param rate the orders per second of the rounds with a fixed rate
  static void measure(Plan plan, int waiting, int rate, int searchers)
      throws IOException, InterruptedException {
    try (var empty = paused(new Broker(plan));
        var filled = paused(new Broker(plan))) {
      // The filling comes first, and is no part of the warm-up.
      new LastingFigures(plan, filled, waiting, 0, searchers).round(plan.warmUp());
      new LastingFigures(plan, empty, 0, 0, searchers).round(plan.warmUp());
      var saturated =
          List.of(
              new LastingFigures(plan, empty, 0, 0, 0),
              new LastingFigures(plan, filled, waiting, 0, 0),
              new LastingFigures(plan, filled, waiting, 0, searchers));
      var paced =
          List.of(
              new LastingFigures(plan, filled, waiting, rate, searchers),
              new LastingFigures(plan, filled, waiting, 5 * rate, searchers));
      alternate(plan, saturated);
      // Otherwise the first rounds at the fixed rate would pay for what the saturated ones left.
      new LastingFigures(plan, filled, waiting, rate, 0).round(plan.seconds());
      alternate(plan, paced);
      print(saturated, paced);
    }
  }

  /// Compares a broker with one on which ten times as many orders wait, and backs that one up
  /// before and after a hundredth of its orders have taken a step.
  static void measureGrowth(Plan plan, int waiting) throws IOException, InterruptedException {
    try (var few = paused(new Broker(plan));
        var many = paused(new Broker(plan).withBackups("backups"))) {
      new LastingFigures(plan, few, waiting, 0, 0).round(plan.warmUp());
      new LastingFigures(plan, many, 10 * waiting, 0, 0).round(plan.seconds());
      var loads =
          List.of(
              new LastingFigures(plan, few, waiting, 0, 0),
              new LastingFigures(plan, many, 10 * waiting, 0, 0));
      alternate(plan, loads);
      print(loads, List.of());
      Table.header("Backup of " + 10 * waiting + " waiting orders", "New data (MB)");
      int rate = Math.ceilDiv(waiting / 10, LastingStep.PER_ORDER * plan.seconds());
      for (int id = 1; id <= 3; id++) {
        if (id > 1) new LastingFigures(plan, many, 10 * waiting, rate, 0).round(plan.seconds());
        many.resume();
        Table.row(id, Samples.rounded(many.backUp(id) / 1e6));
      }
    }
  }

  private static Broker paused(Broker broker) throws IOException, InterruptedException {
    broker.start();
    broker.pause();
    return broker;
  }

  private static void alternate(Plan plan, List<LastingFigures> loads)
      throws IOException, InterruptedException {
    for (int round = 0; round < plan.rounds(); round++)
      for (var load : round % 2 == 0 ? loads : loads.reversed()) load.round(plan.seconds());
  }

  private void round(int seconds) throws IOException, InterruptedException {
    broker.resume();
    double cpuBefore = cpuSeconds();
    long diskBefore = broker.diskBytes();
    Load load = Load.run(plan, broker, seconds, options.toArray(String[]::new));
    double orders = (double) load.operations() / LastingStep.PER_ORDER;
    perSecond.add(orders / (load.seconds() + broker.awaitHistory()));
    cpuMs.add((cpuSeconds() - cpuBefore) * 1e3 / orders);
    broker.pause();
    diskKb.add((broker.diskBytes() - diskBefore) / 1e3 / orders);
    steps.add(load.medianMs(), load.p99Ms());
    for (var line = SEARCH.matcher(load.json()); line.find(); ) {
      searches
          .computeIfAbsent(line.group(1), _ -> new Latencies())
          .add(Load.number(line.group(), "p50"), Load.number(line.group(), "p99"));
    }
  }

  /// Without the JIT compilers, whose work comes to an end.
  private double cpuSeconds() throws IOException {
    return broker.cpuSeconds() - broker.compilerSeconds();
  }

  private static void print(List<LastingFigures> saturated, List<LastingFigures> paced) {
    Table.header(
        "Load",
        "Orders per second",
        "Ratio to the first row",
        "CPU ms per order",
        "KB to disk per order",
        "Step p50 ms",
        "Step p99 ms");
    for (var load : saturated)
      load.row(load.perSecond.relativeTo(saturated.getFirst().perSecond).toString());
    for (var load : paced) load.row("");
    if (paced.isEmpty()) return;
    Table.header("Load", "Search", "p50 ms", "p99 ms");
    for (var load : Stream.concat(saturated.stream(), paced.stream()).toList())
      load.searches.forEach(
          (search, it) -> Table.row(load.name, search, it.medianMs(), it.p99Ms()));
  }

  private void row(String ratio) {
    Table.row(name, perSecond, ratio, cpuMs, diskKb, steps.medianMs(), steps.p99Ms());
  }
}
