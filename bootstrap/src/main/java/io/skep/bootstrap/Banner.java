package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Version;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.bootstrap.system.BrokerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The first lines that a person sees: what answers where, and what to do next.
///
/// @param who such as `broker 0 of zeebe-cluster`
/// @param lines below the first one
record Banner(String who, List<String> lines) {

  /// @param restPort where the REST API listens; `null` if it does not
  /// @param hasConsole whether the build includes the console
  static Banner of(BrokerConfig config, @Nullable Integer restPort, boolean hasConsole) {
    String console = restPort != null && hasConsole ? address(config.rest(), restPort) : null;
    var internalApi = config.internalApi();
    var lines = new ArrayList<String>();
    if (config.gatewayEnabled()) {
      lines.add(gateway(config.gatewayApi()));
      if (restPort != null) lines.add(rest(config.rest(), restPort, hasConsole));
    }
    lines.add(line("Command API", config.commandApi().port(), "gateways and other brokers"));
    lines.add(line("Internal API", internalApi.port(), "other brokers"));
    lines.add(monitoring(config.monitoring()));
    lines.add("Data is in " + internalApi.dataDirectory().normalize());
    lines.add(BrokerMemory.of(config).line());
    lines.add(
        config.gatewayEnabled()
            ? next(config.gatewayApi(), console)
            : "Next: start a gateway and connect it to this broker with ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS="
                + internalApi.advertised());
    return new Banner(
        "broker %d of %s".formatted(internalApi.nodeId(), internalApi.clusterName()), lines);
  }

  /// The parameters are as above.
  static Banner of(GatewayConfig config, @Nullable Integer restPort, boolean hasConsole) {
    String console = restPort != null && hasConsole ? address(config.rest(), restPort) : null;
    var lines = new ArrayList<String>();
    lines.add(gateway(config.gatewayApi()));
    if (restPort != null) lines.add(rest(config.rest(), restPort, hasConsole));
    lines.add(monitoring(config.monitoring()));
    lines.add(
        "Broker contact points: "
            + String.join(
                ", ", config.member().contactPoints().stream().map(Object::toString).toList()));
    lines.add(next(config.gatewayApi(), console));
    return new Banner(
        "gateway %s of %s".formatted(config.member().memberId(), config.member().clusterName()),
        lines);
  }

  /// @param nanos since the start
  String text(long nanos) {
    var text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT, "Skep %s, %s, is up after %.2f s%n", Version.text(), who, nanos * 1e-9));
    for (String line : lines) text.append("  ").append(line).append(System.lineSeparator());
    return text.toString();
  }

  private static String line(String api, int port, String who) {
    return String.format(Locale.ROOT, "%-15s %5d  for %s", api, port, who);
  }

  private static String gateway(GatewayApiSettings settings) {
    String how = settings.credentials() == null ? "plain text" : "TLS";
    return line("Gateway API", settings.port(), "clients and workers, " + how);
  }

  private static String rest(RestSettings settings, int port, boolean hasConsole) {
    String who = hasConsole ? "clients and the console: " : "clients (built without the console): ";
    return line("REST API", port, who + address(settings, port));
  }

  /// The server answers at its root even if it has a context path.
  private static String address(RestSettings settings, int port) {
    String scheme = settings.credentials() == null ? "http" : "https";
    return "%s://%s:%d/".formatted(scheme, hostInUrl(settings.host()), port);
  }

  /// A server that is bound to one other address does not answer at `localhost`.
  private static String hostInUrl(String host) {
    if (host.matches("127\\.0\\.0\\.1|[0.:\\[\\]]*")) return "localhost";
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  private static String monitoring(MonitoringSettings settings) {
    String scheme = settings.credentials() == null ? "http" : "https";
    int port = settings.port();
    return line(
        "Monitoring API",
        port,
        "probes: %s://localhost:%d/ready and /metrics".formatted(scheme, port));
  }

  private static String next(GatewayApiSettings settings, @Nullable String console) {
    String step =
        console != null
            ? "open the console at " + console
            : "point a Zeebe client at %s://%s:%d"
                .formatted(
                    settings.credentials() == null ? "http" : "https",
                    hostInUrl(settings.host()),
                    settings.port());
    return "Next: " + step + " and deploy a process. Press Ctrl-C to stop.";
  }
}
