package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.gateway.backup.RestorePlanner;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.io.PrintStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/// What `skep restore` or `skep backups verify` is to restore. Times are epoch milliseconds, or
/// [RestorePlanner#LATEST].
///
/// @param backupId `null` to choose the backup by the times
/// @param fromMs the backup is from this time or earlier; `null` for `toMs`
/// @param toMs `null` to restore only the backup, or the latest moment if none is named
public record RestoreTarget(@Nullable Long backupId, @Nullable Long fromMs, @Nullable Long toMs) {
  /// Reads the values of the options, each `null` if it is missing.
  ///
  /// @throws UsageException if one is invalid, or if they contradict each other
  static RestoreTarget parse(@Nullable String backup, @Nullable String from, @Nullable String to) {
    Long fromMs = from == null ? null : time(from);
    Long toMs = to == null ? null : time(to);
    if (fromMs != null && backup != null)
      throw new UsageException("Expected either --backup or --from, but got both");
    if (fromMs != null && toMs != null && fromMs > toMs)
      throw new UsageException(
          "Expected --from to be before --to-time, but got '%s' and '%s'".formatted(from, to));
    return new RestoreTarget(backup == null ? null : id(backup), fromMs, toMs);
  }

  private static long id(String text) {
    try {
      return Long.parseLong(text.strip());
    } catch (NumberFormatException _) {
      throw new UsageException(
          "Expected the id of a backup, which is a whole number, but got '%s'".formatted(text));
    }
  }

  /// Whether a text begins with a date and a time of day.
  static boolean isTime(String text) {
    return text.matches("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[^/]*");
  }

  /// A time without an offset is in UTC, as `skep backups` prints it. Offsets may be written as
  /// `date` and `git` print them.
  private static long time(String text) {
    String time =
        text.strip()
            .replaceFirst(" ?UTC$", "Z")
            .replaceFirst("(:[\\d.]+) ?([-+]\\d\\d):?(\\d\\d)$", "$1$2:$3")
            .replace(' ', 'T');
    if (time.equalsIgnoreCase("latest")) return RestorePlanner.LATEST;
    try {
      boolean hasOffset = time.matches(".*T.*[-+Zz].*");
      return OffsetDateTime.parse(hasOffset ? time : time + "Z").toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      throw new UsageException(
          "Expected a time such as 2026-12-28T04:16:55Z, or 'latest', but got '%s'"
              .formatted(text));
    }
  }

  boolean isEmpty() {
    return backupId == null && fromMs == null && toMs == null;
  }

  /// Chooses the backup and the entries.
  ///
  /// @throws IllegalStateException if the store does not have them; the message says why
  RestorePoint plan(StoredBackups backups) {
    if (!backups.isOpen())
      throw new IllegalStateException(
          "Expected a backup store, but none is configured: set zeebe.broker.data.backup.store and the settings of that store");
    var planner = new RestorePlanner(backups, backups.logs());
    try {
      if (backupId != null)
        return toMs == null ? RestorePoint.of(backupId) : planner.planFrom(backupId, toMs);
      long untilMs = toMs == null ? RestorePlanner.LATEST : toMs;
      return planner.plan(fromMs == null ? untilMs : fromMs, untilMs);
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /// Names what a plan restores, for people.
  static String describe(RestorePoint point) {
    return "backup "
        + point.backupId()
        + (point.time() == null ? "" : " and the shipped log up to " + point.time());
  }

  /// Names the partitions whose last changes may be missing.
  static void warnOfDoubts(RestorePoint point, PrintStream out) {
    for (RestorePoint.End end : point.ends())
      if (end.isInDoubt())
        out.printf(
            "Warning: the shipped log of partition %d ends at %s. Unless the partition was idle, its later changes are missing.%n",
            end.partitionId(), Instant.ofEpochMilli(end.shippedUntilMs()));
  }
}
