package io.skep.adapter.backup;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Settings of the backup store.
///
/// @param directory for [Kind#FILESYSTEM], else `null`
/// @param s3 for [Kind#S3], else `null`
/// @param nodeId of this broker
/// @param version of this program
public record BackupSettings(
    Kind kind, @Nullable Path directory, @Nullable S3 s3, int nodeId, String version) {

  /// What kind of store it is.
  public enum Kind {
    NONE,
    FILESYSTEM,
    S3
  }

  /// A bucket of a service that speaks S3.
  ///
  /// @param endpoint `null` for that of AWS
  /// @param region `null` for what the environment says
  /// @param accessKey `null` for what the environment has, likewise with the secret key
  /// @param forcePathStyle whether the bucket stands in the path and not in the host name
  /// @param basePath in the bucket, empty for its root
  /// @param callTimeout how long a single request may take, with all its repetitions
  /// @param sharesFiles whether backups refer to one object for a file, instead of each having a
  ///   copy
  public record S3(
      String bucket,
      @Nullable String endpoint,
      @Nullable String region,
      @Nullable String accessKey,
      @Nullable String secretKey,
      boolean forcePathStyle,
      String basePath,
      Duration callTimeout,
      boolean sharesFiles) {

    /// A bucket in which backups share files.
    public S3(
        String bucket,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String accessKey,
        @Nullable String secretKey,
        boolean forcePathStyle,
        String basePath,
        Duration callTimeout) {
      this(
          bucket,
          endpoint,
          region,
          accessKey,
          secretKey,
          forcePathStyle,
          basePath,
          callTimeout,
          true);
    }
  }
}
