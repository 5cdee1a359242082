package io.skep.adapter.history;

import io.skep.adapter.history.postgres.PostgresSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Settings of the history: its retention and where it is stored.
///
/// @param enabled if `false`, no files or threads are created
/// @param directory contains the history files; `null` for temporary files, if the broker's data is
///   not persistent either
/// @param keepFor how long process instances are kept after they end
/// @param keepInstances how many ended instances each partition keeps
/// @param keepSize how large the history of each partition may grow
/// @param postgres the archive for rows that expire locally; `null` if they are deleted
/// @param audit how much of the audit log is kept
/// @param segmentBytes the approximate size of a closed segment; [#NO_SEGMENTS] disables segments
/// @param followsControlledClock whether moves of the controlled clock make items older
public record HistorySettings(
    boolean enabled,
    @Nullable Path directory,
    Duration keepFor,
    long keepInstances,
    SizeLimit keepSize,
    @Nullable PostgresSettings postgres,
    AuditLimits audit,
    long segmentBytes,
    boolean followsControlledClock) {

  /// A size that no history reaches.
  public static final long NO_SEGMENTS = Long.MAX_VALUE;

  /// The configuration key of `enabled`, for error messages.
  public static final String ENABLED_KEY = "skep.broker.history.enabled";

  /// How much of the audit log is kept.
  ///
  /// @param keepFor how long entries are kept if PostgreSQL is not configured
  /// @param keepEntries how many entries of each volume a partition's files keep
  public record AuditLimits(Duration keepFor, long keepEntries) {}

  /// Creates settings that ignore the controlled clock.
  public HistorySettings(
      boolean enabled,
      @Nullable Path directory,
      Duration keepFor,
      long keepInstances,
      SizeLimit keepSize,
      @Nullable PostgresSettings postgres,
      AuditLimits audit,
      long segmentBytes) {
    this(
        enabled, directory, keepFor, keepInstances, keepSize, postgres, audit, segmentBytes, false);
  }

  /// Without segments.
  public HistorySettings(
      boolean enabled,
      @Nullable Path directory,
      Duration keepFor,
      long keepInstances,
      SizeLimit keepSize,
      @Nullable PostgresSettings postgres,
      AuditLimits audit) {
    this(enabled, directory, keepFor, keepInstances, keepSize, postgres, audit, NO_SEGMENTS);
  }

  /// Creates settings without a size limit, in which the audit log has the same age and count
  /// limits as instances.
  public HistorySettings(
      boolean enabled,
      @Nullable Path directory,
      Duration keepFor,
      long keepInstances,
      @Nullable PostgresSettings postgres) {
    this(
        enabled,
        directory,
        keepFor,
        keepInstances,
        SizeLimit.NONE,
        postgres,
        new AuditLimits(keepFor, keepInstances));
  }

  /// Without PostgreSQL.
  public HistorySettings(boolean enabled, Path directory, Duration keepFor, long keepInstances) {
    this(enabled, directory, keepFor, keepInstances, null);
  }

  /// The end time up to which PostgreSQL drops instances, in epoch milliseconds. It is negative if
  /// it drops none, and [Long#MAX_VALUE] without PostgreSQL.
  long archiveExpiryMs(long nowMs) {
    if (postgres == null) return Long.MAX_VALUE;
    return postgres.keepFor() == null ? -1 : nowMs - postgres.keepFor().toMillis();
  }

  /// How long ended instances are kept, locally or in PostgreSQL.
  long keepAnywhereMs() {
    if (postgres == null) return keepFor.toMillis();
    return postgres.keepFor() == null
        ? Long.MAX_VALUE
        : Math.max(keepFor.toMillis(), postgres.keepFor().toMillis());
  }
}
