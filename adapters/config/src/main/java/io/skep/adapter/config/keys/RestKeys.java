package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.port;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Version;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.Origins;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.rest.http.RestSettings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Keys for where clients reach the REST API and browsers the console.
public final class RestKeys {
  private static final int DEFAULT_PORT = 8080;

  static final Key<Integer> PORT =
      Key.optional(
          RestSettings.PORT_KEY,
          port(),
          "8080, shifted by `zeebe.broker.network.portOffset`; if that port is in use, Skep"
              + " logs a warning and starts without the REST API",
          "Port of the REST API and the console");
  static final Key<Boolean> ENABLED =
      Key.of(
          "camunda.rest.enabled",
          bool(),
          "true",
          "Whether the REST API and the console are enabled");

  static final Key<String> CONTEXT_PATH =
      Key.optional(
          "server.servlet.context-path",
          prefix(),
          "none",
          "Path prefix under which the REST API and the console are also served, for use behind a [proxy](../secure/proxy.md)");
  static final Key<String> MONITORING_PATH =
      Key.optional(
          "management.server.base-path",
          prefix(),
          "none",
          "Path prefix under which the Monitoring API is also served");
  static final Key<List<String>> ALLOWED_HOSTS =
      Key.optional(
          RestSettings.HOSTS_KEY,
          ValueType.names(),
          "any name; on direct connections to loopback, only the machine's own names",
          "[Host names](../secure/proxy.md#allowed-host-names) that browsers can use for the REST API and the console, in addition to the machine's own names");
  static final Key<Duration> IDLE_TIMEOUT =
      Key.of(
          "server.tomcat.keep-alive-timeout",
          ValueType.duration(Duration.ofSeconds(1)),
          "2m",
          "Idle timeout of a connection to the REST API. Clients and load balancers must use a shorter idle timeout");

  static final Key<List<String>> FORM_HOSTS =
      Key.optional(
          "skep.gateway.formHosts",
          Origins.type(),
          "none",
          "Hosts from which [forms](console-pages.md#forms) in the console can load images and frames. Such a host can see who opens a form, and any data that the form puts into the URL");

  static final Key<Boolean> MCP_ENABLED =
      Key.of(
          RestSettings.MCP_KEY,
          bool(),
          "false",
          "Whether AI agents can use the [MCP servers](../develop/mcp.md) on the port of the REST API");

  static final Key<Boolean> ENGINE_REST_ENABLED =
      Key.of(
          RestSettings.ENGINE_REST_KEY,
          bool(),
          "false",
          "Whether the port of the REST API also serves [Camunda 7's REST API](engine-rest.md) for external task workers and simple clients");

  static final Key<List<String>> STRICT_USER_AGENTS =
      Key.of(
          "skep.gateway.strictUserAgents",
          ValueType.texts(),
          "OpenAPI-Generator/1.0.0/go",
          "Clients whose user agent starts with one of these get the [strict view](rest.md#strict-view) of the REST API without its base path. The default is the agent of Camunda's Go SDK. Set `none` to keep the full responses for Go clients that were generated from `openapi.yaml`");

  static final Key<String> HOST =
      Key.optional(
          "server.address",
          ValueType.name(),
          "the same as for the Gateway API",
          "Bind address of the REST API");

  public static final List<Key<?>> ALL =
      List.of(
          HOST,
          PORT,
          ENABLED,
          CONTEXT_PATH,
          MONITORING_PATH,
          ALLOWED_HOSTS,
          IDLE_TIMEOUT,
          FORM_HOSTS,
          MCP_ENABLED,
          ENGINE_REST_ENABLED,
          STRICT_USER_AGENTS);

  private RestKeys() {}

  private static ValueType<String> prefix() {
    return new ValueType<>(
        "path prefix",
        "a path such as /skep, of letters, digits and . _ ~ -",
        text -> {
          String path = Blanks.strip(text);
          if (!path.matches("[A-Za-z0-9._~/-]*")) throw new IllegalArgumentException();
          return path;
        },
        Function.identity());
  }

  /// Empty if there is none.
  public static String monitoringPath(Configuration configuration) {
    return Objects.requireNonNullElse(configuration.of(MONITORING_PATH), "");
  }

  /// Builds the settings of the REST API. It has the Gateway API's size limit, and by default its
  /// address and certificates.
  ///
  /// @param anyPort supplies an unused port
  /// @param offset is added to the default port
  public static RestSettings settings(
      Configuration configuration, GatewayApiSettings gatewayApi, IntSupplier anyPort, int offset) {
    Integer chosen = configuration.of(PORT);
    int port = chosen == null ? DEFAULT_PORT + offset : chosen;
    return new RestSettings(
        configuration.of(ENABLED),
        configuration.of(HOST, gatewayApi.host()),
        port == 0 ? anyPort.getAsInt() : port,
        chosen != null,
        gatewayApi.maxMessageBytes(),
        gatewayApi.limits().calls(),
        bodyBytes(gatewayApi),
        gatewayApi.stopGrace(),
        Version.PROTOCOL,
        HttpTlsKeys.REST.credentials(configuration, gatewayApi.credentials(), true),
        Objects.requireNonNullElse(configuration.of(CONTEXT_PATH), ""),
        Objects.requireNonNullElse(configuration.of(ALLOWED_HOSTS), List.of()),
        configuration.of(IDLE_TIMEOUT),
        Objects.requireNonNullElse(configuration.of(FORM_HOSTS), List.of()),
        configuration.of(MCP_ENABLED),
        configuration.of(ENGINE_REST_ENABLED),
        configuration.of(TracingKeys.LINK, ""),
        strictUserAgents(configuration),
        configuration.manual());
  }

  private static List<String> strictUserAgents(Configuration configuration) {
    List<String> agents = configuration.of(STRICT_USER_AGENTS);
    return agents.equals(List.of("none")) ? List.of() : agents;
  }

  /// Bodies lie on the heap, where those of gRPC wait outside of it. So a small heap has room for
  /// one of the largest and a little more, not for two.
  private static long bodyBytes(GatewayApiSettings gatewayApi) {
    long least = gatewayApi.maxMessageBytes() * 9L / 8;
    long share = Math.max(Runtime.getRuntime().maxMemory() / 16, least);
    return Math.min(gatewayApi.limits().bytes(), share);
  }
}
