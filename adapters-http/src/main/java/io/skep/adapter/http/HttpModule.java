package io.skep.adapter.http;

import dagger.Binds;
import dagger.BindsOptionalOf;
import dagger.Module;
import dagger.Provides;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.adapter.http.meter.ConnectorMeters;
import io.skep.adapter.http.meter.GatewayMeters;
import io.skep.adapter.http.meter.MeterHelp;
import io.skep.adapter.http.meter.PartitionMeters;
import io.skep.adapter.http.meter.WebhookMeters;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.admin.ClusterPurge;
import io.skep.port.in.admin.ClusterRecovery;
import io.skep.port.in.admin.Exporting;
import io.skep.port.in.admin.PartitionTimes;
import io.skep.port.in.admin.SafeModeExit;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.in.notification.Notifier;
import io.skep.port.in.query.HistoryMoves;
import io.skep.port.in.query.RetentionShortfalls;
import io.skep.port.out.ConnectorMetrics;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.SpanSink;
import io.skep.port.out.WebhookMetrics;
import io.skep.port.out.secret.SecretMetrics;
import jakarta.inject.Singleton;

/// The Monitoring API and the meters that it shows. Needs [MonitoringSettings], NodeStatus,
/// ClusterChanges, TopologyQuery and LateWork, and takes [ClusterPlan], [Exporting],
/// [ClusterClock], [ClusterPurge], [Backups], [Notifier] and [HistoryMoves] where there are such;
/// offers [MonitoringServer], whose constructor Dagger finds by itself.
@Module
public interface HttpModule {
  @Binds
  PartitionMetrics partitionMetrics(PartitionMeters meters);

  @Binds
  GatewayMetrics gatewayMetrics(GatewayMeters meters);

  @Binds
  SecretMetrics secretMetrics(GatewayMeters meters);

  @Binds
  ConnectorMetrics connectorMetrics(ConnectorMeters meters);

  @Binds
  WebhookMetrics webhookMetrics(WebhookMeters meters);

  @Binds
  MeterRegistry meterRegistry(PrometheusMeterRegistry registry);

  @BindsOptionalOf
  ClusterPlan clusterPlan();

  @BindsOptionalOf
  ClusterRecovery clusterRecovery();

  @BindsOptionalOf
  Exporting exporting();

  @BindsOptionalOf
  ClusterClock clusterClock();

  @BindsOptionalOf
  PartitionTimes partitionTimes();

  @BindsOptionalOf
  SafeModeExit safeModeExit();

  @BindsOptionalOf
  ClusterPurge clusterPurge();

  @BindsOptionalOf
  Backups backups();

  @BindsOptionalOf
  ScheduledBackups scheduledBackups();

  @BindsOptionalOf
  HistoryMoves historyMoves();

  @BindsOptionalOf
  Notifier notifier();

  @BindsOptionalOf
  RetentionShortfalls retentionShortfalls();

  @BindsOptionalOf
  SpanSink spans();

  @Provides
  @Singleton
  static PrometheusMeterRegistry registry() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.config().meterFilter(new MeterHelp());
    return registry;
  }
}
