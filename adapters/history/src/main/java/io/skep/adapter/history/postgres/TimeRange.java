package io.skep.adapter.history.postgres;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The values of [PostgresTable#END] that one table partition holds. All tables have the same
/// ranges.
///
/// @param fromMs inclusive, in epoch milliseconds; [Long#MIN_VALUE] for a converted table
/// @param toMs exclusive
record TimeRange(long fromMs, long toMs) {
  static final long HOUR_MS = 3_600_000;
  static final long DAY_MS = 24 * HOUR_MS;

  /// Later times have no range, because they do not fit into its name.
  static final long LAST_MS = Instant.parse("9000-01-01T00:00:00Z").toEpochMilli();

  /// A read by key checks every table partition, so the retention is divided into few ranges.
  private static final int PERIODS = 24;

  private static final long LONGEST_MS = 180 * DAY_MS;

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("uuuu_MM_dd_HH", Locale.ROOT).withZone(ZoneOffset.UTC);

  /// The length of new ranges in milliseconds: whole hours, or whole days.
  ///
  /// @param keepFor see [PostgresSettings]
  static long periodMs(@Nullable Duration keepFor) {
    if (keepFor == null) return LONGEST_MS;
    long ms = Math.clamp(keepFor.toMillis() / PERIODS, HOUR_MS, LONGEST_MS);
    long unitMs = ms < DAY_MS ? HOUR_MS : DAY_MS;
    return Math.ceilDiv(ms, unitMs) * unitMs;
  }

  /// The period around a time, cut so that it overlaps no other range.
  ///
  /// @param others none of which contains the time
  static TimeRange around(long timeMs, long periodMs, List<TimeRange> others) {
    long fromMs = Math.floorDiv(timeMs, periodMs) * periodMs;
    long toMs = fromMs + periodMs;
    for (TimeRange other : others) {
      if (other.toMs <= timeMs) fromMs = Math.max(fromMs, other.toMs);
      else toMs = Math.min(toMs, other.fromMs);
    }
    return new TimeRange(fromMs, toMs);
  }

  boolean contains(long timeMs) {
    return fromMs <= timeMs && timeMs < toMs;
  }

  boolean isWithin(long periodMs) {
    return fromMs >= toMs - periodMs;
  }

  /// The name of a table's partition for this range.
  String partitionOf(String table) {
    return fromMs == Long.MIN_VALUE
        ? table + "_before_" + NAME.format(Instant.ofEpochMilli(toMs))
        : table + "_" + NAME.format(Instant.ofEpochMilli(fromMs));
  }

  /// The `FOR VALUES` clause of a table partition for this range.
  String bounds() {
    return "FOR VALUES FROM (%s) TO (%d)"
        .formatted(fromMs == Long.MIN_VALUE ? "MINVALUE" : Long.toString(fromMs), toMs);
  }
}
