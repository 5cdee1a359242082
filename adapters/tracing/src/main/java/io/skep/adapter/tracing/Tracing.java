package io.skep.adapter.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.autoconfigure.ResourceConfiguration;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import io.opentelemetry.sdk.resources.Resource;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.port.out.SpanSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads OpenTelemetry's configuration, and makes the sink of a broker that traces. Nothing global
/// is set, so a Java agent in the same process keeps its own SDK.
public final class Tracing {
  private static final Logger LOG = LoggerFactory.getLogger(Tracing.class);
  private static final String PARENT_BASED = "parentbased_";

  private static final Map<String, String> DEFAULTS =
      Map.of(
          // As the specification and the Java agent have it; the SDK alone would take gRPC.
          "otel.exporter.otlp.protocol",
          Receiver.HTTP,
          // The queue tries again, for as long as it takes.
          "otel.java.exporter.otlp.retry.disabled",
          "true");

  private Tracing() {}

  /// Starts the delivery of spans, unless OpenTelemetry's variables switch it off.
  ///
  /// @throws IllegalArgumentException if one of them has a value that cannot be used
  public static SpanSink start(TracingSettings settings) {
    return start(settings, Map.of());
  }

  /// @param properties by their names as system properties; they count before the environment
  static SpanSink start(TracingSettings settings, Map<String, String> properties) {
    var senders = new Senders();
    DefaultConfigProperties given =
        DefaultConfigProperties.create(DEFAULTS, senders).withOverrides(properties);
    try {
      if (isSwitchedOff(given)) {
        LOG.warn("OTEL_SDK_DISABLED or OTEL_TRACES_EXPORTER disables tracing");
        return SpanSink.OFF;
      }
      ConfigProperties config = given.withOverrides(overrides(settings, given));
      Sampling sampling = sampling(settings, config);
      var spans = new SpanMapper(resource(settings, config));
      SpanQueue.Limits limits = limits(settings, config);
      return SpanQueue.start(sampling, limits, Receiver.of(config, senders, spans));
    } catch (ConfigurationException e) {
      // What the SDK says of headers may quote a credential.
      String cause = String.valueOf(e.getMessage()).replaceAll("(?s)(headers?)[=:].*", "$1");
      throw new IllegalArgumentException(
          "Expected valid OTEL_* variables, since skep.tracing.enabled is set, but: " + cause);
    }
  }

  private static boolean isSwitchedOff(ConfigProperties config) {
    List<String> exporters =
        config.getList("otel.traces.exporter").stream().map(Tracing::lowerCase).toList();
    if (config.getBoolean("otel.sdk.disabled", false) || exporters.contains("none")) return true;
    if (exporters.isEmpty() || exporters.contains("otlp")) return false;
    throw new IllegalArgumentException(
        "Expected OTEL_TRACES_EXPORTER to name otlp or none, but it is '%s'"
            .formatted(String.join(",", exporters)));
  }

  private static Map<String, String> overrides(TracingSettings settings, ConfigProperties given) {
    var overrides = new HashMap<String, String>();
    String protocol =
        settings.protocol() == null ? lowerCase(Receiver.protocol(given)) : settings.protocol();
    overrides.put("otel.exporter.otlp.traces.protocol", protocol);
    String compression = Receiver.property(given, "compression");
    if (compression != null)
      overrides.put("otel.exporter.otlp.traces.compression", lowerCase(compression));
    String endpoint = settings.endpoint();
    if (endpoint != null) {
      String path = protocol.equals(Receiver.HTTP) ? "/v1/traces" : "";
      overrides.put("otel.exporter.otlp.traces.endpoint", endpoint.replaceAll("/$", "") + path);
    }
    return overrides;
  }

  private static Sampling sampling(TracingSettings settings, ConfigProperties config) {
    Double ratio = settings.ratio();
    if (ratio != null) return Sampling.of(true, ratio);
    String name = lowerCase(config.getString("otel.traces.sampler", PARENT_BASED + "always_on"));
    boolean followsParent = name.startsWith(PARENT_BASED);
    return Sampling.of(
        followsParent,
        switch (followsParent ? name.substring(PARENT_BASED.length()) : name) {
          case "always_on" -> 1;
          case "always_off" -> 0;
          case "traceidratio" -> ratio(config);
          default ->
              throw new IllegalArgumentException(
                  "Expected OTEL_TRACES_SAMPLER to be always_on, always_off or traceidratio, each with or without parentbased_ before it, but it is '%s'. If that is for a Java agent, set skep.tracing.ratio"
                      .formatted(name));
        });
  }

  /// OpenTelemetry's specification makes enum values case-insensitive.
  private static String lowerCase(String value) {
    return value.strip().toLowerCase(Locale.ROOT);
  }

  private static double ratio(ConfigProperties config) {
    double ratio = config.getDouble("otel.traces.sampler.arg", 1);
    if (ratio >= 0 && ratio <= 1) return ratio;
    throw new IllegalArgumentException(
        "Expected OTEL_TRACES_SAMPLER_ARG to be from 0 to 1, but it is " + ratio);
  }

  private static Resource resource(TracingSettings settings, ConfigProperties config) {
    var own = Attributes.builder();
    settings.resource().forEach(own::put);
    return Resource.getDefault()
        .merge(Resource.create(own.build()))
        .merge(ResourceConfiguration.createEnvironmentResource(config));
  }

  private static SpanQueue.Limits limits(TracingSettings settings, ConfigProperties config) {
    int spans = positive(config.getInt("otel.bsp.max.queue.size", 65_536), "MAX_QUEUE_SIZE");
    int batch =
        positive(config.getInt("otel.bsp.max.export.batch.size", 512), "MAX_EXPORT_BATCH_SIZE");
    Duration delay = config.getDuration("otel.bsp.schedule.delay", Duration.ofSeconds(1));
    return new SpanQueue.Limits(spans, settings.queueBytes(), Math.min(batch, spans), delay);
  }

  private static int positive(int value, String name) {
    if (value > 0) return value;
    throw new IllegalArgumentException(
        "Expected OTEL_BSP_%s to be 1 or more, but it is %d".formatted(name, value));
  }
}
