package io.skep.adapter.config;

import io.skep.adapter.config.keys.GatewayKeys;
import java.util.List;
import java.util.stream.Stream;

/// What Zeebe's documentation has and this program does not: not a mistake of whoever sets it, but
/// nothing that works.
final class KnownKeys {
  private static final String B = "zeebe.broker.";
  static final List<String> UNSET = List.of("");
  static final List<String> OFF = List.of("", "false", "no", "off", "0");

  private static final List<KnownKey> BROKER =
      Lists.concat(
          harmless(
              "All data is stored in zeebe.broker.data.directory",
              B + "data.runtimeDirectory",
              B + "data.directories"),
          harmless(
              "Skep uses its own log and snapshots, not RocksDB",
              B + "data.logIndexDensity",
              B + "data.snapshotPolicy",
              B + "experimental.rocksdb.*"),
          harmless(
              "Skep replicates with Apache Ratis and has no such setting",
              B + "experimental.raft.*",
              B + "experimental.maxAppendsPerFollower",
              B + "experimental.maxAppendBatchSize",
              B + "cluster.raft.*"),
          harmless(
              "Each partition has its own threads; there is no thread pool to size",
              B + "threads.cpuThreadCount",
              B + "threads.ioThreadCount"),
          harmless(
              "This configures a part of Zeebe's engine; Skep's engine has no such setting",
              B + "experimental.features.*",
              B + "experimental.engine.caches.*",
              B + "experimental.engine.messages.*",
              B + "experimental.engine.jobs.*",
              B + "experimental.consistencyChecks.*",
              B + "processing.*"),
          harmless(
              "There is no query API; use the search endpoints of the REST API",
              B + "experimental.queryApi.*"),
          harmless(
              "The value is derived from zeebe.broker.cluster.electionTimeout",
              B + "cluster.heartbeatInterval"),
          harmless(
              "The limit adapts to the average latency over a time window; configure it with zeebe.broker.backpressure.aimd.*",
              B + "backpressure.useWindowed",
              B + "backpressure.vegas.*",
              B + "backpressure.gradient.*",
              B + "backpressure.gradient2.*",
              B + "backpressure.legacyVegas.*",
              B + "flowControl.*"),
          harmless(
              "Watermarks are sizes: zeebe.broker.data.disk.freeSpace.processing and .replication",
              B + "data.diskUsageMonitoringEnabled",
              B + "data.diskUsageCommandWatermark",
              B + "data.diskUsageReplicationWatermark",
              B + "data.diskUsageMonitoringInterval"),
          harmless(
              "Nodes discover each other through zeebe.broker.cluster.initialContactPoints",
              B + "cluster.membership.*",
              B + "cluster.configManager.*",
              B + "cluster.messageCompression"),
          harmless("Every record is exported", B + "exporting.skipRecords"),
          harmless(
              "Skep does not provide these metrics yet", B + "executionMetricsExporterEnabled"),
          harmless(
              "The Monitoring API needs no advertised address",
              B + "network.monitoringApi.advertisedHost",
              B + "network.monitoringApi.advertisedPort"),
          harmless(
              "Backups are stored uncompressed, over a small number of connections",
              B + "data.backup.s3.compression",
              B + "data.backup.s3.maxConcurrentConnections",
              B + "data.backup.s3.connectionAcquisitionTimeout"),
          harmless(
              "Old backups are deleted after each new backup, and once an hour",
              "camunda.data.primary-storage.backup.retention.cleanup-schedule"),
          harmless(
              "Skep uses the default checksums of the S3 client",
              B + "data.backup.s3.supportLegacyMd5"),
          refused(
              UNSET,
              "Backups are stored in a directory or an S3-compatible bucket, which includes Google Cloud Storage",
              B + "data.backup.gcs.*",
              B + "data.backup.azure.*"),
          harmless("Not supported yet", B + "experimental.engine.validators.*"),
          refused(
              OFF,
              "Permissions depend on the roles in skep.access.users and skep.access.oidc.*",
              B + "experimental.engine.authorizations.enableAuthorization"));

  /// Neither the broker's nor the gateway's.
  private static final List<KnownKey> OTHERS =
      Lists.concat(
          harmless("SKEP_LOG_LEVEL and ZEEBE_LOG_LEVEL set the log level", "zeebe.log.*"),
          harmless("This is a client setting", "zeebe.client.*"),
          harmless("Use skep restore to restore a backup", "zeebe.restore.*"),
          harmless(
              "An enabled history is always recorded from the start",
              "skep.broker.history.fromStart"),
          harmless(
              "The AI agent takes all its job types, except those in skep.connectors.disabledTypes",
              "skep.connectors.aiAgent.allTypes"),
          refused(
              OFF,
              "Make your clients omit null and empty properties from the filters of changes",
              "skep.gateway.batch.ignoreNulls"));

  private KnownKeys() {}

  static List<KnownKey> of(Role role) {
    return switch (role) {
      case BROKER ->
          Lists.concat(
              BROKER,
              OTHERS,
              KnownCamundaKeys.ALL,
              gateway(GatewayKeys.IN_BROKER),
              gateway(GatewayKeys.OWN),
              harmless(
                  "An embedded gateway is not a separate cluster member",
                  GatewayKeys.IN_BROKER + "cluster.*"));
      case GATEWAY -> Lists.concat(gateway(GatewayKeys.OWN), OTHERS, KnownCamundaKeys.ALL);
    };
  }

  private static List<KnownKey> gateway(String prefix) {
    return Lists.concat(
        refused(
            List.of("", "none"),
            "Configure client authentication with skep.access.users or skep.access.oidc.*",
            prefix + "security.authentication.mode"),
        harmless(
            "Token authentication is configured with skep.access.oidc.*",
            prefix + "security.authentication.identity.*"),
        refused(
            UNSET,
            "Skep cannot load interceptors, which may enforce security",
            prefix + "interceptors.*"),
        refused(
            UNSET, "Skep cannot load filters, which may enforce security", prefix + "filters.*"),
        harmless(
            "Configure the REST API with server.port and camunda.rest.enabled", prefix + "rest.*"),
        harmless(
            "A gateway connects to the cluster members and accepts no connections from them",
            prefix + "cluster.host",
            prefix + "cluster.port",
            prefix + "cluster.advertisedHost",
            prefix + "cluster.advertisedPort",
            prefix + "cluster.membership.*",
            prefix + "cluster.configManager.*",
            prefix + "cluster.messageCompression"),
        harmless(
            "The number of threads depends on the machine", prefix + "threads.managementThreads"),
        harmless("The Monitoring API is always enabled", prefix + "monitoring.enabled"));
  }

  /// What does no harm if it has no effect.
  static List<KnownKey> harmless(String note, String... names) {
    return Stream.of(names).map(name -> new KnownKey(name, UNSET, false, note)).toList();
  }

  static List<KnownKey> refused(List<String> harmless, String note, String... names) {
    return Stream.of(names).map(name -> new KnownKey(name, harmless, true, note)).toList();
  }
}
