package io.skep.test;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Supplier;

/// Measures how long tests wait for a broker in a new JVM. `docs/internals/benchmarks.md` explains
/// how to run it.
final class StartTime {
  private StartTime() {}

  public static void main(String[] arguments) throws IOException {
    byte[] model;
    try (InputStream file = StartTime.class.getResourceAsStream("/order.bpmn")) {
      model = file.readAllBytes();
    }
    try (Broker broker = timed("first broker", () -> BrokerStart.start(Map.of()))) {
      timed("first test", () -> test(broker, model));
      timed("second test", () -> test(broker, model));
      timed("gRPC", broker::gatewayPort);
    }
    timed("second broker", () -> BrokerStart.start(Map.of())).close();
  }

  private static Map<String, Object> test(Broker broker, byte[] model) {
    broker.deploy(Map.of("order.bpmn", model));
    Map<String, Object> instance = broker.instance(broker.create("order", "{}"));
    broker.purge();
    return instance;
  }

  private static <T> T timed(String what, Supplier<T> work) {
    long began = System.nanoTime();
    T result = work.get();
    long tookMs = (System.nanoTime() - began) / 1_000_000;
    System.out.println(what + ": " + tookMs + " ms");
    return result;
  }
}
