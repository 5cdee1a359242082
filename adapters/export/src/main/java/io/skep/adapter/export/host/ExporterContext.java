package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.context.Configuration;
import io.camunda.zeebe.exporter.api.context.Context;
import io.micrometer.core.instrument.MeterRegistry;
import io.skep.adapter.export.typed.RecordTypes;
import io.skep.adapter.export.typed.TypedRecord;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The context in which an exporter is configured. Keeps the filter that the exporter sets.
final class ExporterContext implements Context {
  private final ExporterConfiguration configuration;
  private final String clusterName;
  private final int partitionId;
  private final InstantSource clock;
  private final MeterRegistry meters;
  private final Logger logger;
  private @Nullable RecordFilter filter;

  ExporterContext(
      ExporterSettings settings,
      String clusterName,
      int partitionId,
      InstantSource clock,
      MeterRegistry meters) {
    this.clusterName = clusterName;
    this.clock = clock;
    this.configuration = new ExporterConfiguration(settings);
    this.partitionId = partitionId;
    this.meters = meters;
    this.logger = LoggerFactory.getLogger("exporter." + settings.id());
  }

  @Override
  public MeterRegistry getMeterRegistry() {
    return meters;
  }

  @Override
  public Logger getLogger() {
    return logger;
  }

  @Override
  public InstantSource clock() {
    return clock;
  }

  @Override
  public Configuration getConfiguration() {
    return configuration;
  }

  @Override
  public int getPartitionId() {
    return partitionId;
  }

  /// There is one physical tenant.
  @Override
  public String getPhysicalTenantId() {
    return "default";
  }

  @Override
  public String getClusterId() {
    return clusterName;
  }

  /// Returns `null`, because Skep has no license key.
  @Override
  public @Nullable String getLicenseKey() {
    return null;
  }

  @Override
  public void setFilter(RecordFilter filter) {
    this.filter = filter;
  }

  /// Whether the exporter's filter accepts records of these types.
  boolean accepts(RecordTypes types) {
    if (filter == null) return true;
    try {
      return filter.acceptType(types.recordType())
          && filter.acceptValue(types.valueType())
          && filter.acceptIntent(types.intent());
    } catch (RuntimeException | LinkageError e) {
      logger.warn(
          "Expected the filter to evaluate {}, but it failed. Treating the record as accepted",
          types,
          e);
      return true;
    }
  }

  /// Whether the filter accepts a record of an accepted type. Propagates the filter's exceptions.
  boolean accepts(TypedRecord record) {
    return filter == null || filter.acceptRecord(record);
  }
}
