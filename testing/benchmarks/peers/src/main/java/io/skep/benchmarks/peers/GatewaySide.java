package io.skep.benchmarks.peers;

import io.skep.load.LoadGenerator;
import io.skep.load.WaitingOrders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A server that speaks the gateway protocol, under the load generator of `bin/skep bench`, which
/// runs here and so stays warm.
final class GatewaySide implements Side {
  private static final Pattern RATE = Pattern.compile("\"endedPerSecond\": ([0-9.]+)");
  private static final Pattern ORDERS = Pattern.compile("\"ordersPerSecond\": ([0-9.]+)");
  private static final String BY_KEY = "{\"filter\":{\"processInstanceKey\":\"2251799813685249\"}}";

  private final Child server;
  private final int port;
  private final Path figures;

  /// Where the history is searched, or `null` if there is none.
  private final URI search;

  private final WaitingOrders orders = new WaitingOrders(LastingLoad.SEED);
  private int waiting;

  private GatewaySide(Child server, int port, Path folder, URI search) {
    this.search = search;
    this.server = server;
    this.port = port;
    figures = folder.resolve("figures-" + port + ".json");
  }

  /// A broker as `bin/skep` starts it.
  static GatewaySide skep(Path home, Path folder, boolean history) throws IOException {
    int port = Child.freePort();
    int rest = Child.freePort();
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
                "--server.port=" + rest,
                "--skep.broker.history.enabled=" + history,
                "--zeebe.broker.data.directory=" + folder.resolve("skep")),
            Map.of("SKEP_LOG_LEVEL", "error"));
    broker.await("Next:");
    broker.passOnOutput();
    var search = URI.create("http://127.0.0.1:" + rest + "/v2/process-instances/search");
    return new GatewaySide(broker, port, folder, history ? search : null);
  }

  /// See [EmptyServer].
  static GatewaySide empty(Path folder) throws IOException {
    var server = Child.java(EmptyServer.class);
    return new GatewaySide(server, Integer.parseInt(server.answer()), folder, null);
  }

  /// Creates the orders that wait in the scenario `lasting`.
  void fill(int waiting) throws IOException {
    this.waiting = waiting;
    perSecond(LASTING, 1);
  }

  /// Freezes the server while the other side is loaded, so that its background work takes neither
  /// CPU nor disk from that side, and continues in its own next turn.
  double pausedDuring(Side other, String scenario, int seconds) throws IOException {
    server.signal("STOP");
    try {
      return other.perSecond(scenario, seconds);
    } finally {
      server.signal("CONT");
    }
  }

  @Override
  public double perSecond(String scenario, int seconds) throws IOException {
    var output = new ByteArrayOutputStream();
    var print = new PrintStream(output, false, StandardCharsets.UTF_8);
    var arguments = new ArrayList<>(List.of("--address", "127.0.0.1:" + port));
    arguments.addAll(List.of("--scenario", scenario, "--json", figures.toString()));
    arguments.addAll(List.of("--warm-up", "0", "--duration", String.valueOf(seconds)));
    boolean isLasting = scenario.equals(LASTING);
    if (isLasting) arguments.addAll(List.of("--waiting", String.valueOf(waiting)));
    int code = new LoadGenerator(print, print).run(arguments, orders);
    if (code != LoadGenerator.OK)
      throw new IOException(
          "Expected all operations to end well, but:\n" + output.toString(StandardCharsets.UTF_8));
    double late = secondsUntilHistoryIsWritten();
    var rate = (isLasting ? ORDERS : RATE).matcher(Files.readString(figures));
    if (!rate.find()) throw new IOException("Expected a rate in " + figures);
    return Double.parseDouble(rate.group(1)) * seconds / (seconds + late);
  }

  /// The history is written after the answers, and a search waits for it. That time belongs to this
  /// turn: else the work would be left out, and be done in the turn of the peer.
  private double secondsUntilHistoryIsWritten() throws IOException {
    if (search == null) return 0;
    long begin = System.nanoTime();
    var call = (HttpURLConnection) search.toURL().openConnection(Proxy.NO_PROXY);
    try {
      call.setDoOutput(true);
      call.setRequestProperty("Content-Type", "application/json");
      call.getOutputStream().write(BY_KEY.getBytes(StandardCharsets.UTF_8));
      call.getInputStream().readAllBytes();
    } finally {
      call.disconnect();
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  @Override
  public void close() {
    server.close();
  }
}
