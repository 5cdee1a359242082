package io.skep.gateway.backup;

import io.skep.domain.protocol.BackupState.Checkpoint;
import io.skep.domain.protocol.BackupState.Gap;
import io.skep.domain.protocol.BackupState.Range;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the times to which a cluster can be restored. It trusts the head of a finished log, so
/// only a restore or a verification notices a file that is missing there.
final class BackupRanges {
  private final ShippedLogs logs;

  /// The time range that a partition's shipped log covers, starting from a backup.
  ///
  /// @param backupIds the first backup, and those whose marks the log has passed
  private record Reach(long fromMs, long toMs, Set<Long> backupIds) {}

  private BackupRanges(ShippedLogs logs) {
    this.logs = logs;
  }

  /// The ranges of some clusters, earliest first.
  static List<Range> of(List<StoredCluster> clusters, ShippedLogs logs) throws IOException {
    var ranges = new ArrayList<Range>();
    for (StoredCluster cluster : clusters) ranges.addAll(new BackupRanges(logs).ranges(cluster));
    ranges.sort(Comparator.comparingLong(Range::fromMs));
    return ranges;
  }

  static Checkpoint checkpoint(Backup backup, Part part) {
    return new Checkpoint(
        part.partitionId(),
        backup.id(),
        backup.isAutomatic(),
        part.position(),
        part.createdAt().toEpochMilli());
  }

  private static List<Checkpoint> checkpoints(Backup backup) {
    return backup.parts().stream().map(part -> checkpoint(backup, part)).toList();
  }

  private List<Range> ranges(StoredCluster cluster) throws IOException {
    var complete = new TreeMap<Long, Backup>();
    for (Backup backup : cluster.backups())
      if (backup.isComplete()) complete.put(backup.id(), backup);
    var ranges = new ArrayList<Range>();
    while (!complete.isEmpty()) {
      Backup first = complete.pollFirstEntry().getValue();
      Reach reach = first.hasLog() ? reachOfAll(first) : null;
      if (reach == null) continue;
      Backup last = first;
      for (long id : reach.backupIds()) {
        Backup passed = complete.remove(id);
        if (passed != null) last = passed;
      }
      long toMs = Math.max(reach.fromMs(), reach.toMs());
      ranges.add(
          new Range(reach.fromMs(), toMs, checkpoints(first), checkpoints(last), cluster.id()));
    }
    return ranges;
  }

  /// @return `null` if a partition has shipped nothing after the backup
  private @Nullable Reach reachOfAll(Backup backup) throws IOException {
    Reach all = reach(backup.id(), 1);
    for (int id = 2; all != null && id <= backup.partitionCount(); id++) {
      Reach one = reach(backup.id(), id);
      if (one == null) return null;
      one.backupIds().retainAll(all.backupIds());
      all =
          new Reach(
              Math.max(all.fromMs(), one.fromMs()),
              Math.min(all.toMs(), one.toMs()),
              one.backupIds());
    }
    return all;
  }

  private @Nullable Reach reach(long firstId, int partitionId) throws IOException {
    var passed = new TreeSet<Long>();
    long fromMs = 0;
    long toMs = 0;
    try {
      for (long id = firstId; id != 0; ) {
        ShippedHead head = logs.head(id, partitionId);
        if (head == null || !passed.add(id)) break;
        if (id == firstId) fromMs = head.start().timeMs();
        toMs = head.start().timeMs();
        ShippedLog open = head.nextBackupId() == 0 ? ShippedLog.find(logs, id, partitionId) : null;
        toMs = open == null ? head.untilMs() : open.untilMs();
        id = open == null ? head.nextBackupId() : open.nextBackupId();
      }
    } catch (DamagedLogException _) {
      // The range ends before the damage.
    }
    return passed.isEmpty() ? null : new Reach(fromMs, toMs, passed);
  }

  static List<Gap> gaps(List<Range> ranges) {
    var gaps = new ArrayList<Gap>();
    long coveredMs = Long.MIN_VALUE;
    for (Range range : ranges.stream().sorted(Comparator.comparingLong(Range::fromMs)).toList()) {
      if (coveredMs != Long.MIN_VALUE && range.fromMs() > coveredMs)
        gaps.add(new Gap(coveredMs, range.fromMs()));
      coveredMs = Math.max(coveredMs, range.toMs());
    }
    return gaps;
  }
}
