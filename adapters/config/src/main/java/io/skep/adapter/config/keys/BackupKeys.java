package io.skep.adapter.config.keys;

import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.backup.BackupSettings.Kind;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Version;
import io.skep.adapter.config.value.ValueType;
import io.skep.port.in.backup.BackupPlan;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Keys for the store and the schedule of backups.
public final class BackupKeys {
  private static final String PREFIX = "zeebe.broker.data.backup.";
  private static final String S3 = PREFIX + "s3.";

  /// What these are called since 8.8.
  private static final String CAMUNDA = "camunda.data.primary-storage.backup.";

  public static final Key<String> STORE =
      Key.of(
              PREFIX + "store",
              ValueType.choice("NONE", "FILESYSTEM", "S3"),
              "NONE",
              "Where [backups](../operate/backups.md#backup-and-restore) are stored: in a directory"
                  + " or in an S3-compatible bucket. Must be the same on all brokers")
          .alias(CAMUNDA + "store", "");

  public static final Key<Path> DIRECTORY =
      Key.optional(
              PREFIX + "filesystem.basePath",
              ValueType.path(),
              "none; required with store FILESYSTEM",
              "Backup directory for store FILESYSTEM. Use a volume that all brokers mount, not a"
                  + " broker's local disk")
          .alias(CAMUNDA + "filesystem.base-path", "");

  static final Key<String> BUCKET =
      Key.optional(
              S3 + "bucketName",
              ValueType.name(),
              "none; required with store S3",
              "Bucket for store S3. The bucket must already exist")
          .alias(CAMUNDA + "s3.bucket-name", "");
  static final Key<String> BASE_PATH =
      Key.optional(
              S3 + "basePath",
              ValueType.name(),
              "the root of the bucket",
              "Path of the backups within the bucket. Each cluster needs its own path")
          .alias(CAMUNDA + "s3.base-path", "");
  static final Key<String> ENDPOINT =
      Key.optional(
              S3 + "endpoint",
              ValueType.name(),
              "the AWS endpoint",
              "URL of the S3 service, including `https://`")
          .alias(CAMUNDA + "s3.endpoint", "");
  static final Key<String> REGION =
      Key.optional(
              S3 + "region", ValueType.name(), "read from the environment", "Region of the bucket")
          .alias(CAMUNDA + "s3.region", "");
  static final Key<String> ACCESS_KEY =
      Key.optional(
              S3 + "accessKey",
              ValueType.name(),
              "read from the environment, as by the AWS tools",
              "Access key ID with which the broker authenticates. Set it together with `secretKey`")
          .alias(CAMUNDA + "s3.access-key", "");
  static final Key<String> SECRET_KEY =
      Key.optional(
              S3 + "secretKey", ValueType.name(), "read from the environment", "Secret access key")
          .alias(CAMUNDA + "s3.secret-key", "");
  static final Key<Duration> CALL_TIMEOUT =
      Key.of(
              S3 + "apiCallTimeout",
              ValueType.duration(Duration.ofSeconds(1)),
              "3m",
              "Timeout of one S3 request, including all retries. It also applies to the transfer of a file")
          .alias(CAMUNDA + "s3.api-call-timeout", "");
  static final Key<Boolean> PATH_STYLE =
      Key.of(
              S3 + "forcePathStyleAccess",
              ValueType.bool(),
              "false",
              "Whether the bucket name is sent in the path instead of the host name. Most"
                  + " services other than AWS require this")
          .alias(CAMUNDA + "s3.force-path-style-access", "");

  public static final Key<String> SCHEDULE =
      Key.of(
              PREFIX + "schedule",
              BackupSchedules.type(),
              "none",
              "Schedule for automatic [backups](../reference/backups.md#scheduled-backups). If it is"
                  + " not set, continuous backups take one every hour, or every day if `skep.broker.backup.keep` is set")
          .alias(CAMUNDA + "schedule", "");

  static final Key<Boolean> CONTINUOUS =
      Key.of(
              PREFIX + "continuous",
              ValueType.bool(),
              "false",
              "Whether leaders [ship their logs](../operate/backups.md#continuous-backups) to the"
                  + " backup store, so that you can restore to any second")
          .alias(CAMUNDA + "continuous", "");

  static final Key<Duration> SHIPPING_INTERVAL =
      Key.of(
              PREFIX + "checkpointInterval",
              ValueType.duration(Duration.ofMillis(100)),
              "1s",
              "How often a leader ships its log if backups are continuous. A restore to the latest"
                  + " moment loses about this much work")
          .alias(CAMUNDA + "checkpoint-interval", "");

  /// A restore replays the log since the last backup, which must not grow without end.
  private static final String CONTINUOUS_SCHEDULE = "1h";

  static final Key<Duration> WINDOW =
      Key.optional(
              PREFIX + "retention.window",
              ValueType.duration(Duration.ofMinutes(1)),
              "backups are not deleted by age",
              "Age at which backups are deleted. The last restorable backup is never deleted")
          .alias(CAMUNDA + "retention.window", "");
  static final Key<Integer> KEEP =
      Key.of(
          "skep.broker.backup.keep",
          ValueType.number(0, Integer.MAX_VALUE),
          "0",
          "Number of this cluster's restorable backups to keep. Older backups are deleted; 0 keeps all");

  static final Key<Duration> CHECK_INTERVAL =
      Key.of(
          "skep.broker.backup.checkInterval",
          ValueType.duration(Duration.ZERO),
          "6h",
          "How often the cluster reads the newest backup and some older ones to find damaged files,"
              + " which it uploads again. 0 disables all background checks of backups");

  static final Key<Boolean> SHARE_FILES =
      Key.of(
          "skep.broker.backup.shareFiles",
          ValueType.bool(),
          "true",
          "Whether backups in S3 [share their unchanged files](backup-storage.md). With `false`, each"
              + " backup is a full copy, as Object Lock and lifecycle rules that expire objects require");

  public static final List<Key<?>> ALL =
      List.of(
          STORE,
          DIRECTORY,
          BUCKET,
          BASE_PATH,
          ENDPOINT,
          REGION,
          ACCESS_KEY,
          SECRET_KEY,
          CALL_TIMEOUT,
          PATH_STYLE,
          SCHEDULE,
          CONTINUOUS,
          SHIPPING_INTERVAL,
          WINDOW,
          KEEP,
          CHECK_INTERVAL,
          SHARE_FILES);

  private BackupKeys() {}

  public static BackupSettings settings(Configuration configuration) {
    Kind kind = kind(configuration);
    return new BackupSettings(
        kind,
        kind == Kind.FILESYSTEM ? configuration.file(DIRECTORY) : null,
        kind == Kind.S3 ? s3(configuration) : null,
        ZoneKeys.nodeId(configuration),
        Version.text());
  }

  public static BackupPlan plan(Configuration configuration) {
    boolean isContinuous = configuration.of(CONTINUOUS);
    boolean needsSchedule =
        isContinuous && kind(configuration) != Kind.NONE && !configuration.isSet(SCHEDULE);
    // With a number of backups to keep, hourly ones would leave only a few hours of log.
    boolean isDaily = needsSchedule && configuration.of(KEEP) > 0;
    String schedule = isDaily ? "24h" : CONTINUOUS_SCHEDULE;
    return new BackupPlan(
        ZoneKeys.nodeId(configuration),
        BackupSchedules.cycle(needsSchedule ? schedule : configuration.of(SCHEDULE)),
        configuration.of(KEEP),
        configuration.of(WINDOW, null),
        isContinuous ? configuration.of(SHIPPING_INTERVAL) : null,
        configuration.of(CHECK_INTERVAL),
        isDaily);
  }

  private static Kind kind(Configuration configuration) {
    return Kind.valueOf(configuration.of(STORE));
  }

  private static BackupSettings.S3 s3(Configuration configuration) {
    return new BackupSettings.S3(
        configuration.of(BUCKET),
        configuration.of(ENDPOINT),
        configuration.of(REGION),
        configuration.of(ACCESS_KEY),
        configuration.of(SECRET_KEY),
        configuration.of(PATH_STYLE),
        configuration.of(BASE_PATH, ""),
        configuration.of(CALL_TIMEOUT),
        configuration.of(SHARE_FILES));
  }

  /// What is missing, empty if nothing is.
  public static List<String> problems(Configuration configuration) {
    if (kind(configuration) == Kind.NONE && !plan(configuration).cycle().isEmpty())
      return List.of(
          "%s must be set, because %s schedules backups (%s)"
              .formatted(STORE.name(), SCHEDULE.name(), configuration.source(SCHEDULE)));
    String endpoint = configuration.of(ENDPOINT);
    if (kind(configuration) == Kind.S3 && endpoint != null && !isHttpAddress(endpoint))
      return List.of(
          "%s must be an address such as https://minio:9000, but it is '%s' (%s)"
              .formatted(ENDPOINT.name(), endpoint, configuration.source(ENDPOINT)));
    Key<?> needed =
        switch (kind(configuration)) {
          case NONE -> null;
          case FILESYSTEM -> DIRECTORY;
          case S3 -> BUCKET;
        };
    if (needed == null || configuration.of(needed) != null) return List.of();
    return List.of(
        "%s must be set, because %s is %s (%s)"
            .formatted(
                needed.name(), STORE.name(), configuration.of(STORE), configuration.source(STORE)));
  }

  private static boolean isHttpAddress(String text) {
    try {
      var address = new URI(text);
      return address.getRawAuthority() != null
          && ("http".equalsIgnoreCase(address.getScheme())
              || "https".equalsIgnoreCase(address.getScheme()));
    } catch (URISyntaxException _) {
      return false;
    }
  }
}
