package io.skep.adapter.history;

import io.skep.adapter.history.postgres.PostgresSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Settings of the history: its retention and where it is stored.
///
/// @param enabled if not, there are no files and no threads
/// @param directory of the index's files; `null` if they are to end with the process, as its data
///   do
/// @param keepFor how long after their end process instances are kept
/// @param keepInstances how many that have ended are kept of each partition
/// @param keepSize how large the history of each partition may grow
/// @param postgres takes what is not kept here any more; `null` if it is deleted
/// @param audit how much of the audit log is kept
/// @param segmentBytes about how large a closed segment is; [#NO_SEGMENTS] if none are closed
public record HistorySettings(
    boolean enabled,
    @Nullable Path directory,
    Duration keepFor,
    long keepInstances,
    SizeLimit keepSize,
    @Nullable PostgresSettings postgres,
    AuditLimits audit,
    long segmentBytes) {

  /// A size that no history reaches.
  public static final long NO_SEGMENTS = Long.MAX_VALUE;

  /// The key that users know the first setting by.
  public static final String ENABLED_KEY = "skep.broker.history.enabled";

  /// How much of the audit log is kept.
  ///
  /// @param keepFor how long entries are kept where there is no PostgreSQL to move them to
  /// @param keepEntries how many of each volume a partition's files keep
  public record AuditLimits(Duration keepFor, long keepEntries) {}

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

  /// Entries of the audit log are kept as long as instances, and as many. There is no size limit.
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

  /// How long what has ended is kept, here or in PostgreSQL.
  long keepAnywhereMs() {
    if (postgres == null) return keepFor.toMillis();
    return postgres.keepFor() == null
        ? Long.MAX_VALUE
        : Math.max(keepFor.toMillis(), postgres.keepFor().toMillis());
  }
}
