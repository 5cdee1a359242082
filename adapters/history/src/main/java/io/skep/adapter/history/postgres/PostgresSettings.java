package io.skep.adapter.history.postgres;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Settings of the PostgreSQL database that archives process instances before they are deleted
/// locally.
///
/// @param url the JDBC URL, `jdbc:postgresql://host:5432/database`
/// @param user empty for the user from the URL or the operating system
/// @param password empty for none
/// @param keepFor how long archived instances are kept after they end; `null` for forever
/// @param isPartitioned whether tables are partitioned by time, which converts existing tables
/// @param largeBytes if the table partitions of a range reach this total size, expired rows are not
///   deleted individually, but dropped with the partitions
/// @param keepMovedFor how long archived rows also stay in the files; zero or more
public record PostgresSettings(
    String url,
    String user,
    String password,
    @Nullable Duration keepFor,
    boolean isPartitioned,
    long largeBytes,
    Duration keepMovedFor) {
  /// The default for `largeBytes`. In smaller ranges, deleting rows on time is cheap.
  public static final long LARGE_BYTES = 256L << 20;

  /// Archived rows leave the files at once.
  public PostgresSettings(
      String url,
      String user,
      String password,
      @Nullable Duration keepFor,
      boolean isPartitioned,
      long largeBytes) {
    this(url, user, password, keepFor, isPartitioned, largeBytes, Duration.ZERO);
  }

  /// Likewise, with partitioned tables.
  public PostgresSettings(String url, String user, String password, @Nullable Duration keepFor) {
    this(url, user, password, keepFor, true, LARGE_BYTES);
  }

  /// These settings with another `keepMovedFor`.
  public PostgresSettings keepingMovedFor(Duration time) {
    return new PostgresSettings(url, user, password, keepFor, isPartitioned, largeBytes, time);
  }
}
