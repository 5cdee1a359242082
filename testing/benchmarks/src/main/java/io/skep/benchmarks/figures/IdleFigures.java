package io.skep.benchmarks.figures;

import java.io.IOException;
import java.time.Duration;

/// What a broker without data takes: the time to start, memory and CPU.
final class IdleFigures {
  private IdleFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    var start = new Samples();
    var memory = new Samples();
    var cpu = new Samples();
    var cli = new Samples();
    for (int round = 0; round < plan.rounds(); round++) {
      try (var broker = new Broker(plan)) {
        start.add(broker.start());
        // The compilers are still busy in the first seconds.
        Thread.sleep(Duration.ofSeconds(plan.seconds()).dividedBy(2));
        double before = broker.cpuSeconds();
        Thread.sleep(Duration.ofSeconds(plan.seconds()));
        cpu.add(100 * (broker.cpuSeconds() - before) / plan.seconds());
        memory.add(broker.residentMebibytes());
        broker.cli("instance", "list");
        long begin = System.nanoTime();
        broker.cli("instance", "list");
        cli.add((System.nanoTime() - begin) / 1e9);
      }
    }
    Table.header("An empty broker", "Result");
    Table.row("Time until it is ready (s)", start);
    Table.row("Resident memory when idle (MiB)", memory);
    Table.row("CPU when idle (% of one core)", cpu);
    Table.row("Time that `skep instance list` takes (s)", cli);
  }
}
