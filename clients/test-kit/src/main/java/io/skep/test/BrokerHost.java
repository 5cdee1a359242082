package io.skep.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A program that runs brokers for the tests in its parent process, whose JVM can be too old to run
/// them. It ends when its standard input closes, and thus with the parent, however that ends.
///
/// A request is a line `ACTION NAME ARGUMENT...`, where the name identifies a broker. The reply is
/// a line that starts with `skep-ok ` or `skep-failed `. All other output is the brokers' log.
final class BrokerHost {
  private static final long EXIT_TIMEOUT_MS = 10_000;

  private final Map<String, Broker> brokers = new ConcurrentHashMap<>();
  private final Map<String, Runnable> redeployments = new ConcurrentHashMap<>();

  private BrokerHost() {}

  static void main() throws IOException {
    var host = new BrokerHost();
    Runtime.getRuntime().addShutdownHook(new Thread(host::stopAll, "stop-brokers"));
    try (var in = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      in.lines().forEach(line -> System.out.println("\n" + host.reply(line)));
    } finally {
      System.exit(0);
    }
  }

  private String reply(String request) {
    List<String> words = List.of(request.split(" ", -1));
    try {
      return "skep-ok " + run(words.get(0), words.get(1), words.subList(2, words.size()));
    } catch (RuntimeException e) {
      return "skep-failed " + String.valueOf(e.getMessage()).replaceAll("\\R", " ");
    }
  }

  /// Returns a port, or 0 if the action has no result.
  private int run(String action, String name, List<String> arguments) {
    if (action.equals("start")) brokers.put(name, BrokerStart.start(settings(arguments)));
    Broker broker = requireNonNull(brokers.get(name), () -> "Expected a running broker " + name);
    switch (action) {
      case "start" -> {}
      case "rest" -> {
        return broker.restPort();
      }
      case "grpc" -> {
        return broker.gatewayPort();
      }
      case "keep-deployments" -> redeployments.put(name, broker.redeployment());
      case "reset" -> {
        broker.purge();
        redeployments.getOrDefault(name, () -> {}).run();
      }
      case "stop" -> {
        brokers.remove(name);
        redeployments.remove(name);
        broker.close();
      }
      default -> throw new IllegalArgumentException("Expected a known action, but got " + action);
    }
    return 0;
  }

  /// @param pairs each `KEY=VALUE`, URL-encoded
  private static Map<String, String> settings(List<String> pairs) {
    var settings = new LinkedHashMap<String, String>();
    for (String pair : pairs) {
      String[] parts = URLDecoder.decode(pair, UTF_8).split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    return settings;
  }

  /// Deletes the brokers' directories. A broker that does not stop must not keep the process alive.
  private void stopAll() {
    Thread stopping = Thread.ofPlatform().start(() -> brokers.values().forEach(Broker::close));
    try {
      stopping.join(EXIT_TIMEOUT_MS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
