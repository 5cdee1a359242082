package io.skep.benchmarks.peers;

import io.skep.load.LoadGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// A server that speaks the gateway protocol, under the load generator of `bin/skep bench`, which
/// runs here and so stays warm.
final class GatewaySide implements Side {
  private static final Pattern RATE = Pattern.compile("\"endedPerSecond\": ([0-9.]+)");

  private final Child server;
  private final int port;
  private final Path figures;

  private GatewaySide(Child server, int port, Path folder) {
    this.server = server;
    this.port = port;
    figures = folder.resolve("figures-" + port + ".json");
  }

  /// A broker as `bin/skep` starts it.
  static GatewaySide skep(Path home, Path folder) throws IOException {
    int port = freePort();
    var broker =
        new Child(
            List.of(
                home.resolve("bin/skep").toString(),
                "broker",
                "--zeebe.broker.network.host=127.0.0.1",
                "--zeebe.broker.gateway.network.port=" + port,
                "--zeebe.broker.network.commandApi.port=0",
                "--zeebe.broker.network.internalApi.port=0",
                "--zeebe.broker.network.monitoringApi.port=0",
                // As the peers, unless it is asked for.
                "--skep.broker.history.enabled="
                    + System.getenv().getOrDefault("SKEP_BROKER_HISTORY_ENABLED", "false"),
                "--zeebe.broker.data.directory=" + folder.resolve("skep")));
    broker.await("Next:");
    return new GatewaySide(broker, port, folder);
  }

  /// See [EmptyServer].
  static GatewaySide empty(Path folder) throws IOException {
    var server = Child.java(EmptyServer.class);
    return new GatewaySide(server, Integer.parseInt(server.answer()), folder);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  @Override
  public double perSecond(String scenario, int seconds) throws IOException {
    var output = new ByteArrayOutputStream();
    var print = new PrintStream(output, false, StandardCharsets.UTF_8);
    int code =
        new LoadGenerator(print, print)
            .run(
                List.of(
                    "--address",
                    "127.0.0.1:" + port,
                    "--scenario",
                    scenario,
                    "--warm-up",
                    "0",
                    "--duration",
                    String.valueOf(seconds),
                    "--json",
                    figures.toString()));
    if (code != LoadGenerator.OK)
      throw new IOException(
          "Expected all operations to end well, but:\n" + output.toString(StandardCharsets.UTF_8));
    var rate = RATE.matcher(Files.readString(figures));
    if (!rate.find()) throw new IOException("Expected a rate in " + figures);
    return Double.parseDouble(rate.group(1));
  }

  @Override
  public void close() {
    server.close();
  }
}
