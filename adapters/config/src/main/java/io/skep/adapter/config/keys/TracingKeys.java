package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.choice;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Version;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.tracing.TracingSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Keys for traces of process instances. A gateway knows all of them, so that one file serves both
/// roles.
public final class TracingKeys {
  private static final String TRACE_ID = "{traceId}";

  /// What share of the heap spans may take while they wait.
  private static final int HEAP_SHARE = 32;

  public static final Key<Boolean> ENABLED =
      Key.of(
          "skep.tracing.enabled",
          bool(),
          "false",
          "Whether brokers send spans and gateways propagate the `traceparent` of requests. `OTEL_*` variables alone do not enable tracing");
  static final Key<String> ENDPOINT =
      Key.optional(
          "skep.tracing.endpoint",
          new ValueType<>(
              "URL",
              "an address such as http://collector:4318, without a user or a query",
              text -> endpoint(text.strip()),
              Function.identity()),
          "`OTEL_EXPORTER_OTLP_ENDPOINT`, otherwise port 4318 of localhost, or 4317 for gRPC",
          "URL of the OTLP receiver. For `http/protobuf`, `/v1/traces` is appended");
  static final Key<String> PROTOCOL =
      Key.optional(
          "skep.tracing.protocol",
          choice("http/protobuf", "grpc"),
          "`OTEL_EXPORTER_OTLP_PROTOCOL`, otherwise `http/protobuf`",
          "Protocol used to send spans");
  static final Key<Double> RATIO =
      Key.optional(
          "skep.tracing.ratio",
          new ValueType<>(
              "ratio", "a number from 0 to 1, such as 0.05", TracingKeys::ratio, String::valueOf),
          "`OTEL_TRACES_SAMPLER`, otherwise 1",
          "Fraction of process instances to sample when the caller has made no sampling decision");
  static final Key<String> LINK =
      Key.optional(
          "skep.tracing.link",
          new ValueType<>(
              "URL",
              "an address with {traceId}, such as http://jaeger:16686/trace/{traceId}",
              text -> link(text.strip()),
              Function.identity()),
          "no link",
          "URL template for the trace links that the console and the CLI show");

  public static final List<Key<?>> ALL = List.of(ENABLED, ENDPOINT, PROTOCOL, RATIO, LINK);

  private TracingKeys() {}

  /// A broker's settings, `null` if it does not trace.
  public static @Nullable TracingSettings settings(Configuration configuration) {
    if (!configuration.of(ENABLED)) return null;
    return settings(
        configuration,
        configuration.of(BrokerKeys.CLUSTER_NAME),
        String.valueOf(ZoneKeys.nodeId(configuration)));
  }

  private static TracingSettings settings(
      Configuration configuration, String cluster, String member) {
    return new TracingSettings(
        configuration.of(ENDPOINT),
        configuration.of(PROTOCOL),
        configuration.of(RATIO),
        Map.of(
            "service.name",
            "skep",
            "service.version",
            Version.text(),
            "service.instance.id",
            cluster + "-" + member,
            "skep.cluster.name",
            cluster),
        Runtime.getRuntime().maxMemory() / HEAP_SHARE);
  }

  /// A standalone gateway's settings, `null` if it does not trace.
  public static @Nullable TracingSettings gatewaySettings(Configuration configuration) {
    if (!configuration.of(ENABLED)) return null;
    return settings(
        configuration,
        configuration.of(GatewayKeys.CLUSTER_NAME),
        configuration.of(GatewayKeys.MEMBER_ID));
  }

  private static String endpoint(String text) {
    URI uri = URI.create(text);
    boolean isPlain = uri.getUserInfo() == null && uri.getQuery() == null;
    if (!isWeb(text) || uri.getRawAuthority() == null || !isPlain || uri.getFragment() != null)
      throw new IllegalArgumentException();
    return text;
  }

  /// Not parsed further: the addresses of Grafana have JSON in their query.
  private static String link(String text) {
    if (!isWeb(text) || !text.contains(TRACE_ID)) throw new IllegalArgumentException();
    return text;
  }

  private static boolean isWeb(String text) {
    return text.startsWith("http://") || text.startsWith("https://");
  }

  private static double ratio(String text) {
    double ratio = Double.parseDouble(text.strip());
    if (!(ratio >= 0 && ratio <= 1)) throw new IllegalArgumentException();
    return ratio;
  }
}
