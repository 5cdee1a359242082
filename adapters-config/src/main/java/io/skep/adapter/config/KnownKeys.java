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
              "All data are in zeebe.broker.data.directory",
              B + "data.runtimeDirectory",
              B + "data.directories"),
          harmless(
              "Skep has a log and snapshots of its own, and no RocksDB",
              B + "data.logIndexDensity",
              B + "data.snapshotPolicy",
              B + "experimental.rocksdb.*"),
          harmless(
              "Replication is by Apache Ratis, which has no such setting here",
              B + "experimental.raft.*",
              B + "experimental.maxAppendsPerFollower",
              B + "experimental.maxAppendBatchSize",
              B + "cluster.raft.*"),
          harmless(
              "Each partition has threads of its own; there is no pool to size",
              B + "threads.cpuThreadCount",
              B + "threads.ioThreadCount"),
          harmless(
              "This tunes or switches a part of Zeebe's engine; Skep's engine has no such setting",
              B + "experimental.features.*",
              B + "experimental.engine.caches.*",
              B + "experimental.engine.messages.*",
              B + "experimental.engine.jobs.*",
              B + "experimental.consistencyChecks.*",
              B + "processing.*"),
          harmless("There is no query API; search by the REST API", B + "experimental.queryApi.*"),
          harmless(
              "Follows from zeebe.broker.cluster.electionTimeout", B + "cluster.heartbeatInterval"),
          harmless(
              "The limit follows latency by zeebe.broker.backpressure.aimd.*, always by the mean of some time",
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
              "Members are found by zeebe.broker.cluster.initialContactPoints",
              B + "cluster.membership.*",
              B + "cluster.configManager.*",
              B + "cluster.messageCompression"),
          harmless("Every record is exported", B + "exporting.skipRecords"),
          harmless(
              "The metrics that it would add are not there yet",
              B + "executionMetricsExporterEnabled"),
          harmless(
              "Nobody else has to reach the Monitoring API under another name",
              B + "network.monitoringApi.advertisedHost",
              B + "network.monitoringApi.advertisedPort"),
          harmless(
              "Backups are stored as they are, by few connections",
              B + "data.backup.s3.compression",
              B + "data.backup.s3.maxConcurrentConnections",
              B + "data.backup.s3.connectionAcquisitionTimeout"),
          harmless(
              "Old backups are deleted after each new one, and once an hour",
              "camunda.data.primary-storage.backup.retention.cleanup-schedule"),
          harmless(
              "Each backup holds the cluster as of one moment, and the log is not stored in between",
              "camunda.data.primary-storage.backup.continuous",
              "camunda.data.primary-storage.backup.checkpoint-interval"),
          harmless(
              "Checksums are those that the S3 client sends by itself",
              B + "data.backup.s3.supportLegacyMd5"),
          refused(
              UNSET,
              "Backups are kept in a directory or a bucket that speaks S3, as Google's do",
              B + "data.backup.gcs.*",
              B + "data.backup.azure.*"),
          harmless("Not supported yet", B + "experimental.engine.validators.*"),
          refused(
              OFF,
              "Rights go by the roles of skep.access.users and skep.access.oidc.*",
              B + "experimental.engine.authorizations.enableAuthorization"));

  /// Neither the broker's nor the gateway's.
  private static final List<KnownKey> OTHERS =
      Lists.concat(
          harmless("SKEP_LOG_LEVEL and ZEEBE_LOG_LEVEL set the log level", "zeebe.log.*"),
          harmless("This is for clients", "zeebe.client.*"),
          harmless("skep restore brings back a backup", "zeebe.restore.*"));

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
                  "An embedded gateway is no member of its own",
                  GatewayKeys.IN_BROKER + "cluster.*"));
      case GATEWAY -> Lists.concat(gateway(GatewayKeys.OWN), OTHERS, KnownCamundaKeys.ALL);
    };
  }

  private static List<KnownKey> gateway(String prefix) {
    return Lists.concat(
        refused(
            List.of("", "none"),
            "Clients say who they are by skep.access.users or skep.access.oidc.*",
            prefix + "security.authentication.mode"),
        harmless(
            "Tokens are taken by skep.access.oidc.*",
            prefix + "security.authentication.identity.*"),
        refused(
            UNSET,
            "Interceptors may guard the gateway, and cannot be loaded",
            prefix + "interceptors.*"),
        refused(
            UNSET, "Filters may guard the REST API, and cannot be loaded", prefix + "filters.*"),
        harmless("The REST API has server.port and camunda.rest.enabled", prefix + "rest.*"),
        harmless(
            "A gateway calls the members of the cluster and is not called by them",
            prefix + "cluster.host",
            prefix + "cluster.port",
            prefix + "cluster.advertisedHost",
            prefix + "cluster.advertisedPort",
            prefix + "cluster.membership.*",
            prefix + "cluster.configManager.*",
            prefix + "cluster.messageCompression"),
        harmless("Threads follow the machine", prefix + "threads.managementThreads"),
        harmless("The Monitoring API is always there", prefix + "monitoring.enabled"));
  }

  /// What does no harm if it has no effect.
  static List<KnownKey> harmless(String note, String... names) {
    return Stream.of(names).map(name -> new KnownKey(name, UNSET, false, note)).toList();
  }

  static List<KnownKey> refused(List<String> harmless, String note, String... names) {
    return Stream.of(names).map(name -> new KnownKey(name, harmless, true, note)).toList();
  }
}
