package io.skep.gateway.backup;

import io.skep.domain.protocol.BackupState;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Chooses the backup and the last entry of each partition for a restore to a time. The choice
/// depends only on the store, so all brokers make the same one.
///
/// Methods fail with an [IOException] whose message says what is missing and what to do.
public final class RestorePlanner {
  /// Stands for the latest moment that was shipped.
  public static final long LATEST = Long.MAX_VALUE;

  /// How late a leader may write its head.
  private static final long GRACE_MS = 5_000;

  private final BackupSource backups;
  private final ShippedLogs logs;

  public RestorePlanner(BackupSource backups, ShippedLogs logs) {
    this.backups = backups;
    this.logs = logs;
  }

  /// Plans a restore from the newest complete backup that is early enough. Refuses a time in a gap.
  ///
  /// @param fromMs the backup is from this time or earlier; epoch milliseconds, or [#LATEST]
  /// @param toMs likewise, and not before `fromMs`
  public RestorePoint plan(long fromMs, long toMs) throws IOException {
    for (long id : backups.ids().reversed()) {
      Backup backup = backups.find(id);
      if (backup == null || !backup.isComplete() || backup.createdAt().toEpochMilli() > fromMs)
        continue;
      List<ShippedLog> first = firstLogs(backup);
      if (first.stream().allMatch(log -> log.head().start().timeMs() <= fromMs))
        return outsideGaps(plan(id, first, toMs), toMs);
    }
    throw new IOException(
        fromMs == LATEST
            ? "Expected a complete backup in the store, but there is none"
            : "Expected a complete backup from before %s, but there is none. %s"
                .formatted(Instant.ofEpochMilli(fromMs), describeRanges()));
  }

  /// A log that ends shortly before a gap may be that of an idle partition, or may lack changes.
  /// Only the operator can decide to accept that.
  private RestorePoint outsideGaps(RestorePoint point, long toMs) throws IOException {
    if (toMs == LATEST || point.ends().stream().noneMatch(RestorePoint.End::isInDoubt))
      return point;
    for (BackupState.Gap gap : state().gaps())
      if (gap.fromMs() < toMs && toMs < gap.toMs())
        throw new IOException(
            "Expected a time that the shipped log covers, but %s is in the gap from %s to %s. Choose a time outside the gap. To restore what was shipped before that time, which may lack changes, add --backup=%d"
                .formatted(
                    Instant.ofEpochMilli(toMs),
                    Instant.ofEpochMilli(gap.fromMs()),
                    Instant.ofEpochMilli(gap.toMs()),
                    point.backupId()));
    return point;
  }

  /// Plans a restore from a given backup. The time may be in the first seconds of a gap.
  ///
  /// @param toMs epoch milliseconds, or [#LATEST]
  public RestorePoint planFrom(long backupId, long toMs) throws IOException {
    Backup backup = backups.find(backupId);
    // The restore says what is wrong with it.
    if (backup == null || !backup.isComplete()) return RestorePoint.of(backupId);
    List<ShippedLog> first = firstLogs(backup);
    if (first.stream().anyMatch(log -> log.head().start().timeMs() > toMs))
      throw new IOException(
          "Expected backup %d to be from before %s, but it is later. Choose an earlier backup"
              .formatted(backupId, Instant.ofEpochMilli(toMs)));
    return plan(backupId, first, toMs);
  }

  /// @return one for each partition, or none if a partition has shipped nothing after the backup
  private List<ShippedLog> firstLogs(Backup backup) throws IOException {
    var all = new ArrayList<ShippedLog>();
    for (int id = 1; id <= backup.partitionCount(); id++) {
      ShippedLog log = ShippedLog.find(logs, backup.id(), id);
      if (log != null) all.add(log);
      else if (hasShippedEntries(backup))
        throw new DamagedLogException(
            "Expected a shipped log in %s, as other partitions have one, but there is none. Restore only the backup with --backup=%d, or use an earlier one with --backup and --to-time"
                .formatted(logs.locate(backup.id(), id), backup.id()));
      else return List.of();
    }
    return all;
  }

  /// Whether a partition has shipped for so long that all must have begun.
  private boolean hasShippedEntries(Backup backup) throws IOException {
    for (int id = 1; backup.hasLog() && id <= backup.partitionCount(); id++) {
      ShippedLog log = ShippedLog.find(logs, backup.id(), id);
      if (log != null && log.untilMs() > log.head().start().timeMs() + GRACE_MS) return true;
    }
    return false;
  }

  private RestorePoint plan(long backupId, List<ShippedLog> first, long toMs) throws IOException {
    if (first.isEmpty()) {
      if (toMs == LATEST) return RestorePoint.of(backupId);
      throw notShipped(toMs, "backup %d has no shipped log".formatted(backupId));
    }
    var chains = new ArrayList<ShippedLog>();
    var cursors = new ArrayList<LogCursor>();
    for (ShippedLog log : first) {
      ShippedLog chain = follow(backupId, chains.size() + 1, log, toMs);
      chains.add(chain);
      cursors.add(new LogCursor(logs, log.head().start(), chain.files(), toMs));
    }
    makeConsistent(cursors);
    long newestMs = cursors.stream().mapToLong(LogCursor::timeMs).max().orElseThrow();
    var ends = new ArrayList<RestorePoint.End>();
    for (int i = 0; i < chains.size(); i++) {
      ShippedLog chain = chains.get(i);
      long index = cursors.get(i).index();
      ends.add(
          new RestorePoint.End(
              i + 1,
              first.get(i).head().start().index(),
              index,
              cursors.get(i).timeMs(),
              chain.untilMs(),
              toMs == LATEST ? overdueMs(chain) < newestMs : chain.untilMs() < toMs,
              chain.files().stream().filter(file -> file.firstIndex() <= index).toList()));
    }
    return new RestorePoint(backupId, ends);
  }

  /// By this time even an idle partition would have written its head again.
  private static long overdueMs(ShippedLog log) {
    return log.untilMs() + log.head().renewalMs() + GRACE_MS;
  }

  /// Follows a partition's log through the marks of later backups.
  ///
  /// @return the last head, with the files of all logs
  private ShippedLog follow(long backupId, int partitionId, ShippedLog first, long toMs)
      throws IOException {
    var files = new ArrayList<>(first.files());
    ShippedLog last = first;
    long lastId = backupId;
    while (last.nextBackupId() > lastId && last.untilMs() <= toMs) {
      ShippedLog next = ShippedLog.find(logs, last.nextBackupId(), partitionId);
      if (next == null || next.head().start().index() != last.lastIndex()) break;
      lastId = last.nextBackupId();
      last = next;
      files.addAll(next.files());
    }
    if (last.isBroken() && last.untilMs() <= toMs)
      throw new DamagedLogException(
          "Expected a file with entry %d in %s, but it is missing: the shipped log is damaged. Put the file back, or restore to a time before %s"
              .formatted(
                  last.lastIndex() + 1,
                  logs.locate(lastId, partitionId),
                  Instant.ofEpochMilli(last.untilMs())));
    if (toMs != LATEST && toMs > overdueMs(last))
      throw notShipped(
          toMs,
          "that of partition %d ends at %s"
              .formatted(partitionId, Instant.ofEpochMilli(last.untilMs())));
    return new ShippedLog(last.head(), files, false);
  }

  /// Moves partitions back until none has received what another has not sent. Each step is forced,
  /// so the result is the latest consistent one. The marks of a backup are consistent (ADR 29).
  private static void makeConsistent(List<LogCursor> cursors) throws IOException {
    for (boolean hasMoved = true; hasMoved; ) {
      hasMoved = false;
      for (int id = 1; id <= cursors.size(); id++) {
        LogCursor own = cursors.get(id - 1);
        for (int other = 1; other <= cursors.size(); other++) {
          MailCount theirs = cursors.get(other - 1).mail(id);
          while (!own.isAtStart() && own.mail(other).isAheadOf(theirs)) {
            own.moveBack();
            hasMoved = true;
          }
        }
      }
    }
  }

  private IOException notShipped(long toMs, String reason) throws IOException {
    return new IOException(
        "Expected a shipped log that reaches %s, but %s. %s"
            .formatted(Instant.ofEpochMilli(toMs), reason, describeRanges()));
  }

  private BackupState state() throws IOException {
    var all = new ArrayList<Backup>();
    for (long id : backups.ids()) {
      Backup backup = backups.find(id);
      if (backup != null) all.add(backup);
    }
    return BackupRanges.of(all, logs);
  }

  private String describeRanges() throws IOException {
    List<String> ranges =
        state().ranges().stream()
            .map(
                range ->
                    "from %s to %s"
                        .formatted(
                            Instant.ofEpochMilli(range.fromMs()),
                            Instant.ofEpochMilli(range.toMs())))
            .toList();
    return ranges.isEmpty()
        ? "The store has no shipped log: restore a backup with --backup=ID"
        : "Use --to-time=latest, or a time " + String.join(", or ", ranges);
  }
}
