package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.size;

import io.skep.adapter.config.Key;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.value.ValueType;
import java.util.List;

/// Where a broker listens, under `zeebe.broker.network`.
public final class NetworkKeys {
  private static final String NETWORK = "zeebe.broker.network.";
  private static final String SLIP =
      "the name is misspelled; it is read as zeebe.broker.network.monitoringApi";

  public static final Key<String> HOST =
      Key.of(
              NETWORK + "host",
              name(),
              "0.0.0.0",
              "Bind address of all APIs that do not set their own")
          .alias("camunda.cluster.network.host", "");
  public static final Key<String> ADVERTISED_HOST =
      Key.optional(
          NETWORK + "advertisedHost",
          name(),
          "the bind address or, if that is a wildcard, the first non-loopback address",
          "Host at which other nodes reach this broker, unless an API sets its own");
  public static final Key<Integer> PORT_OFFSET =
      Key.of(
          NETWORK + "portOffset",
          number(0, 6500),
          "0",
          "Offset for running several brokers on one machine. Ten times this value is added to every port");
  public static final Key<Integer> MAX_MESSAGE_SIZE =
      Key.of(
          NETWORK + "maxMessageSize",
          size(16 << 10, 256 << 20),
          "4MB",
          "Maximum size of a command, and of a message between brokers and gateways");

  public static final Api COMMAND_API = Api.of(NETWORK + "commandApi", "26501", "the Command API");
  public static final Api INTERNAL_API =
      Api.of(NETWORK + "internalApi", "26502", "the Internal API");

  public static final Key<String> MONITORING_HOST =
      Api.host(NETWORK + "monitoringApi", "the Monitoring API")
          .alias("management.server.address", "")
          .alias(NETWORK + "monitoirngApi.host", SLIP);
  public static final Key<Integer> MONITORING_PORT =
      Api.port(NETWORK + "monitoringApi", "9600", "the Monitoring API")
          .alias("management.server.port", "")
          .alias(NETWORK + "monitoirngApi.port", SLIP);

  /// @param advertisedHost where others reach it, `null` in the configuration for the host
  public record Api(
      Key<String> host,
      Key<Integer> port,
      Key<String> advertisedHost,
      Key<Integer> advertisedPort) {

    static Api of(String prefix, String defaultPort, String what) {
      return new Api(
          host(prefix, what),
          port(prefix, defaultPort, what),
          Key.optional(
              prefix + ".advertisedHost",
              ValueType.name(),
              "`zeebe.broker.network.advertisedHost`",
              "Host at which other nodes reach " + what),
          Key.optional(
              prefix + ".advertisedPort",
              ValueType.port(),
              "the bound port",
              "Port at which other nodes reach " + what));
    }

    static Key<String> host(String prefix, String what) {
      return Key.optional(
          prefix + ".host",
          ValueType.name(),
          "`zeebe.broker.network.host`",
          "Address that " + what + " binds");
    }

    static Key<Integer> port(String prefix, String defaultPort, String what) {
      return Key.of(prefix + ".port", ValueType.port(), defaultPort, "Port of " + what);
    }

    List<Key<?>> all() {
      return List.of(host, port, advertisedHost, advertisedPort);
    }
  }

  public static final List<Key<?>> ALL =
      Lists.concat(
          List.of(HOST, ADVERTISED_HOST, PORT_OFFSET, MAX_MESSAGE_SIZE),
          COMMAND_API.all(),
          INTERNAL_API.all(),
          List.of(MONITORING_HOST, MONITORING_PORT));

  private NetworkKeys() {}
}
