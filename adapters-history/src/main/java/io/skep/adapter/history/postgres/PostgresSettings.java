package io.skep.adapter.history.postgres;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Settings of the PostgreSQL database that archives process instances before they are deleted
/// locally.
///
/// @param url as its driver takes it, `jdbc:postgresql://host:5432/database`
/// @param user empty for the one that the URL or the system names
/// @param password empty for none
/// @param keepFor how long after their end instances are kept there; `null` for ever
/// @param isPartitioned whether tables are created with partitions by time, or converted to that
/// @param largeBytes the rows of table partitions of this size together are not deleted when they
///   expire, but dropped with them
public record PostgresSettings(
    String url,
    String user,
    String password,
    @Nullable Duration keepFor,
    boolean isPartitioned,
    long largeBytes) {
  /// Less than this is deleted on time, because that costs little.
  public static final long LARGE_BYTES = 256L << 20;

  /// With partitioned tables.
  public PostgresSettings(String url, String user, String password, @Nullable Duration keepFor) {
    this(url, user, password, keepFor, true, LARGE_BYTES);
  }
}
