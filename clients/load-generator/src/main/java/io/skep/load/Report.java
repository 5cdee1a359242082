package io.skep.load;

import static java.util.Locale.ROOT;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.skep.load.Measurement.Second;
import io.skep.load.Options.Pace;
import java.io.PrintStream;
import java.math.BigDecimal;

/// What a person sees of a run.
final class Report {
  /// The thread that speaks to the gateway has little time left to wait.
  private static final double BUSY = 0.85;

  private static final int LINES_PER_HEADER = 30;

  private final PrintStream out;
  private final Options options;
  private int lines;

  Report(PrintStream out, Options options) {
    this.out = out;
    this.options = options;
  }

  void begin(TopologyResponse topology) {
    print(
        "%s at %s over %s (gateway version: %s, brokers: %d, partitions: %d)%n",
        options.scenario().text(),
        options.target().address(),
        options.target().protocol().text(),
        topology.getGatewayVersion(),
        topology.getBrokersCount(),
        topology.getPartitionsCount());
    print(
        "%s; %d s warm-up, %d s measurement; %d bytes of variables%s%n",
        pace(options.pace()),
        options.warmUp().toSeconds(),
        options.duration().toSeconds(),
        options.variablesBytes(),
        options.scenario().tasks() > 0
            ? "; job " + (options.streaming() ? "streaming" : "polling")
            : "");
    if (options.scenario() == Scenario.LASTING) {
      print(
          "waiting orders: %,d; searchers: %d; an operation is one of the %d steps of an order%n",
          options.waiting(), options.searchers(), LastingStep.PER_ORDER);
    }
  }

  void filling(int waiting) {
    print("Filling: %,d of %,d orders wait%n", waiting, options.waiting());
  }

  /// Says what a run of the scenario `lasting` leaves on the server.
  void remaining(int waiting) {
    if (waiting == 0) return;
    print(
        "%,d orders remain active. To cancel them on Skep: skep instance cancel --process %s%n",
        waiting, options.scenario().processId(options.processPrefix()));
  }

  static String pace(Pace pace) {
    return switch (pace) {
      case Pace.Closed(int inFlight) -> "closed loop, %d in flight".formatted(inFlight);
      case Pace.Open(double perSecond, int inFlight) ->
          "open loop, %s per second, at most %d in flight"
              .formatted(
                  BigDecimal.valueOf(perSecond).stripTrailingZeros().toPlainString(), inFlight);
    };
  }

  void second(Second second) {
    if (lines++ % LINES_PER_HEADER == 0) {
      print(
          "%8s %12s %10s %10s %10s %10s %9s %8s %8s%n",
          "second",
          "ended/s",
          "p50 ms",
          "p90 ms",
          "p99 ms",
          "max ms",
          "in flight",
          "rejected",
          "failed");
    }
    boolean isWarmUp = second.atSecond() < -0.001;
    print(
        "%8s %,12.0f %10.2f %10.2f %10.2f %10.2f %,9d %,8d %,8d%n",
        isWarmUp ? "warm-up" : String.format(ROOT, "%.0f", second.atSecond() + second.seconds()),
        second.perSecond(),
        second.p50Ms(),
        second.p90Ms(),
        second.p99Ms(),
        second.maxMs(),
        second.inFlight(),
        second.refused(),
        second.failed());
  }

  void end(Result result) {
    var latency = result.latency();
    print(
        "%n%,d operations ended in %.1f s: %s%n",
        result.ended(), result.measuredSeconds(), throughput(result));
    print(
        "Latency of the %,d operations scheduled during the measurement (ms): min %.2f, mean %.2f, p50 %.2f, p90 %.2f,"
            + " p95 %.2f, p99 %.2f, p99.9 %.2f, max %.2f%n",
        result.measured(),
        latency.min(),
        latency.mean(),
        latency.p50(),
        latency.p90(),
        latency.p95(),
        latency.p99(),
        latency.p999(),
        latency.max());
    for (Result.Searches each : result.searches()) {
      print(
          "Latency of searches for %s (ms, %,d measured): p50 %.2f, p99 %.2f, max %.2f%n",
          each.search().text(),
          each.count(),
          each.latency().p50(),
          each.latency().p99(),
          each.latency().max());
    }
    String note = result.unfinished() > 0 ? " (their latencies are lower bounds)" : "";
    print(
        "Failed: %,d; did not end: %,d%s; requests rejected and retried: %,d%n",
        result.lost(), result.unfinished(), note, result.refused());
    result
        .failures()
        .forEach(
            (what, failure) ->
                print(
                    "  %s (count: %,d), such as: %s%n", what, failure.count(), failure.example()));
    if (result.generatorBusy() > BUSY) {
      print(
          "The load generator was busy %.0f%% of the time and may have limited the throughput%n",
          result.generatorBusy() * 100);
    }
  }

  private String throughput(Result result) {
    if (options.scenario() == Scenario.LASTING) {
      return String.format(
          ROOT,
          "%,.1f orders per second, %,.1f steps per second",
          result.ordersPerSecond(),
          result.perSecond());
    }
    String instances = String.format(ROOT, "%,.1f instances per second", result.perSecond());
    if (options.scenario().tasks() <= 1) return instances;
    return String.format(ROOT, "%s, %,.1f tasks per second", instances, result.tasksPerSecond());
  }

  private void print(String format, Object... values) {
    out.printf(ROOT, format, values);
    out.flush();
  }
}
