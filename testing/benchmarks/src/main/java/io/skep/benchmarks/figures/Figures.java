package io.skep.benchmarks.figures;

import java.io.IOException;
import java.nio.file.Path;

/// Measures one group of figures, and prints them as Markdown tables. The arguments are the
/// checkout, an empty directory and the group; `testing/benchmarks/figures` describes the
/// environment variables.
final class Figures {
  private Figures() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    var plan =
        new Plan(
            Path.of(arguments[0]),
            Path.of(arguments[1]),
            number("ROUNDS"),
            number("DURATION"),
            number("WARM_UP"));
    switch (arguments[2]) {
      case "idle" -> IdleFigures.measure(plan);
      case "broker" -> BrokerFigures.measure(plan);
      case "history" -> HistoryFigures.measure(plan);
      case "lasting" ->
          LastingFigures.measure(plan, number("ORDERS"), number("RATE"), number("SEARCHERS"));
      case "growth" -> LastingFigures.measureGrowth(plan, number("ORDERS"));
      case "cluster" -> ClusterFigures.measure(plan);
      case "backup" -> BackupFigures.measure(plan);
      case "size" ->
          SizeFigures.measure(
              plan, new Size(number("WAITING"), number("ENDED"), number("DEFINITIONS")));
      default ->
          throw new IllegalArgumentException(
              "Expected idle, broker, history, lasting, growth, cluster, backup or size, but got '%s'"
                  .formatted(arguments[2]));
    }
  }

  private static int number(String variable) {
    String value = System.getenv().getOrDefault(variable, "");
    if (value.matches("[1-9][0-9]{0,8}")) return Integer.parseInt(value);
    throw new IllegalArgumentException(
        "Expected %s to be a whole number of at least 1, but it is '%s'"
            .formatted(variable, value));
  }
}
