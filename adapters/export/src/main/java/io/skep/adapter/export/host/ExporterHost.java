package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Context;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.InstantSource;
import java.util.List;

/// Creates the configured exporters and their contexts.
public final class ExporterHost {
  /// The partition ID for exporters that are only created to validate their configuration.
  private static final int NO_PARTITION = Integer.MIN_VALUE;

  private final ExporterClasses classes = new ExporterClasses();
  private final List<ExporterSettings> exporters;
  private final String clusterName;
  private final String brokerVersion;
  private final MeterRegistry meters;
  private final ExporterMeters exporterMeters;

  public ExporterHost(
      List<ExporterSettings> exporters,
      String clusterName,
      String brokerVersion,
      MeterRegistry meters) {
    this.exporters = exporters;
    this.clusterName = clusterName;
    this.brokerVersion = brokerVersion;
    this.meters = meters;
    this.exporterMeters = new ExporterMeters(meters);
  }

  /// Lets each exporter validate its configuration.
  ///
  /// @throws IllegalStateException if an exporter cannot be loaded or rejects its configuration;
  ///   the message names the exporter and the reason
  public void check() {
    for (ExporterSettings settings : exporters) {
      Context context =
          new ExporterContext(
              settings,
              clusterName,
              NO_PARTITION,
              InstantSource.system(),
              new CompositeMeterRegistry());
      try {
        Exporter exporter = make(settings);
        inLoaderOf(exporter, () -> exporter.configure(context));
      } catch (IllegalArgumentException e) {
        throw new IllegalStateException(e.getMessage(), e);
      } catch (Exception | LinkageError e) {
        throw new IllegalStateException(
            "Expected exporter '%s' to accept its configuration, but: %s"
                .formatted(settings.id(), e.getMessage() == null ? e : e.getMessage()),
            e);
      }
    }
  }

  @FunctionalInterface
  interface Call {
    void run() throws Exception;
  }

  private static void inLoaderOf(Exporter exporter, Call call) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(exporter.getClass().getClassLoader());
    try {
      call.run();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  List<ExporterSettings> exporters() {
    return exporters;
  }

  /// Returns the IDs of all configured exporters.
  public List<String> ids() {
    return exporters.stream().map(ExporterSettings::id).toList();
  }

  Exporter make(ExporterSettings settings) {
    return classes.make(settings);
  }

  ExporterContext context(ExporterSettings settings, int partitionId, InstantSource clock) {
    return new ExporterContext(settings, clusterName, partitionId, clock, meters);
  }

  ExporterMeters meters() {
    return exporterMeters;
  }

  String brokerVersion() {
    return brokerVersion;
  }
}
