package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.history.SizeLimit;
import io.skep.adapter.history.postgres.PostgresSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Keys for the history and its retention. Not keys of Zeebe's.
public final class HistoryKeys {
  static final Key<Boolean> ENABLED =
      Key.of(
          HistorySettings.ENABLED_KEY,
          ValueType.bool(),
          "true",
          "Whether process instances and their related data are searchable. See"
              + " [History](../operate/history.md)");

  static final Key<Duration> KEEP_FOR =
      Key.of(
          "skep.broker.history.keepFor",
          ValueType.duration(Duration.ZERO),
          "30d",
          "How long finished process instances and their related data remain searchable");

  static final Key<Boolean> FOLLOW_CONTROLLED_CLOCK =
      Key.of(
          "skep.broker.history.followControlledClock",
          ValueType.bool(),
          "false",
          "Whether moving the controlled clock forward expires history. For tests only. See"
              + " [Rehearsing retention](../operate/history.md#rehearsing-retention)");
  static final Key<Integer> KEEP_INSTANCES =
      Key.optional(
          "skep.broker.history.keepInstances",
          ValueType.number(0, Integer.MAX_VALUE),
          "no limit; 1000000 with PostgreSQL or in memory, unless keepSize is set",
          "Maximum number of finished process instances that remain searchable in each"
              + " partition. The instances that ended first are removed first; called instances are"
              + " removed with their root instance");

  static final Key<Long> KEEP_SIZE =
      Key.optional(
          "skep.broker.history.keepSize",
          ValueType.diskSize(16 << 20),
          "a share of the disk, unless keepInstances is set or the broker runs in memory",
          "Size of each partition's history above which the instances that ended first are"
              + " removed. See [Retention](../operate/history.md#retention)");

  static final Key<Long> SEGMENT_SIZE =
      Key.of(
          "skep.broker.history.segmentSize",
          ValueType.diskSize(16 << 10),
          "16MB",
          "Amount of ended instances, after compression, that a partition moves into one closed file, which is copied and"
              + " backed up only once. See [Segments](history-storage.md#segments)");

  static final Key<Duration> KEEP_AUDIT_FOR =
      Key.of(
          "skep.broker.history.keepAuditFor",
          ValueType.duration(Duration.ZERO),
          "365d",
          "How long [audit log](../secure/audit.md) entries are kept if they are not archived to PostgreSQL");

  static final Key<Integer> KEEP_AUDIT_ENTRIES =
      Key.of(
          "skep.broker.history.keepAuditEntries",
          ValueType.number(0, Integer.MAX_VALUE),
          "1000000",
          "Maximum number of audit log entries in each partition, counted separately for"
              + " starts, failures and all other entries. The oldest entries are removed first");

  public static final Key<String> POSTGRES_URL =
      Key.optional(
          "skep.broker.history.postgres.url",
          postgresUrl(),
          "none: expired instances are deleted",
          "PostgreSQL database to which process instances are archived when their retention"
              + " on the broker ends. Must be the same on all brokers. See"
              + " [History](../operate/history.md#archiving-to-postgresql)");

  static final Key<String> POSTGRES_USER =
      Key.optional(
          "skep.broker.history.postgres.user",
          ValueType.name(),
          "the user in the URL, or the operating system user",
          "Username with which the broker connects to PostgreSQL");

  static final Key<String> POSTGRES_PASSWORD =
      Key.optional(
          "skep.broker.history.postgres.password",
          ValueType.text(),
          "none",
          "Password of the PostgreSQL user");

  static final Key<Duration> POSTGRES_KEEP_FOR =
      Key.optional(
          "skep.broker.history.postgres.keepFor",
          ValueType.duration(Duration.ZERO),
          "forever",
          "How long process instances are kept in PostgreSQL after they end");

  static final Key<Duration> POSTGRES_KEEP_MOVED_FOR =
      Key.of(
          "skep.broker.history.postgres.keepMovedFor",
          ValueType.duration(Duration.ZERO),
          "5m",
          "How long archived instances also stay in the broker's files. A"
              + " [failover](../operate/archive-failover.md) to a standby that is less far behind loses nothing");

  static final Key<Boolean> POSTGRES_PARTITIONED =
      Key.of(
          "skep.broker.history.postgres.partitioned",
          ValueType.bool(),
          "true",
          "Whether the tables in PostgreSQL are [partitioned by time](history-storage.md#table-partitions)."
              + " With `false`, plain tables stay plain, and each row is deleted as soon as it expires");

  public static final List<Key<?>> ALL =
      List.of(
          ENABLED,
          KEEP_FOR,
          FOLLOW_CONTROLLED_CLOCK,
          KEEP_INSTANCES,
          KEEP_SIZE,
          SEGMENT_SIZE,
          KEEP_AUDIT_FOR,
          KEEP_AUDIT_ENTRIES,
          POSTGRES_URL,
          POSTGRES_USER,
          POSTGRES_PASSWORD,
          POSTGRES_KEEP_FOR,
          POSTGRES_KEEP_MOVED_FOR,
          POSTGRES_PARTITIONED);

  private HistoryKeys() {}

  private static ValueType<String> postgresUrl() {
    return new ValueType<>(
        "text",
        "a URL such as jdbc:postgresql://host:5432/database",
        text -> {
          String url = Blanks.strip(text);
          if (!url.startsWith("jdbc:postgresql:")) throw new IllegalArgumentException();
          return url;
        },
        // The effective configuration can be looked at.
        url -> url.replaceAll("(?i)([?&]\\w*password=)[^&]*", "$1***"));
  }

  public static HistorySettings settings(Configuration configuration) {
    Path directory =
        configuration.of(BrokerKeys.IN_MEMORY)
            ? null
            : configuration.dataDirectory().resolve("history");
    PostgresSettings postgres = postgres(configuration);
    Integer instances = configuration.of(KEEP_INSTANCES);
    Long bytes = configuration.of(KEEP_SIZE);
    SizeLimit size = bytes == null ? SizeLimit.NONE : SizeLimit.of(bytes);
    if (instances == null && bytes == null) {
      // An archive loses nothing by the count, and temporary files may be in memory.
      if (postgres != null || directory == null) instances = SizeLimit.DEFAULT_INSTANCES;
      if (directory != null) size = SizeLimit.ofDisk(reservedBytes(configuration));
    }
    return new HistorySettings(
        configuration.of(ENABLED),
        directory,
        configuration.of(KEEP_FOR),
        instances == null ? Long.MAX_VALUE : instances,
        size,
        postgres,
        new HistorySettings.AuditLimits(
            configuration.of(KEEP_AUDIT_FOR), configuration.of(KEEP_AUDIT_ENTRIES)),
        // Nothing copies the files of a broker that runs in memory.
        directory == null ? HistorySettings.NO_SEGMENTS : configuration.of(SEGMENT_SIZE),
        configuration.of(FOLLOW_CONTROLLED_CLOCK));
  }

  private static long reservedBytes(Configuration configuration) {
    return configuration.of(BrokerKeys.DISK_WATCHED)
        ? configuration.of(BrokerKeys.DISK_PROCESSING)
        : 0;
  }

  private static PostgresSettings postgres(Configuration configuration) {
    String url = configuration.of(POSTGRES_URL, "");
    return url.isEmpty()
        ? null
        : new PostgresSettings(
            OutgoingKeys.withAuthorities(url, configuration),
            configuration.of(POSTGRES_USER, ""),
            configuration.of(POSTGRES_PASSWORD, ""),
            configuration.of(POSTGRES_KEEP_FOR),
            configuration.of(POSTGRES_PARTITIONED),
            PostgresSettings.LARGE_BYTES,
            configuration.of(POSTGRES_KEEP_MOVED_FOR));
  }
}
