package io.skep.domain.protocol;

import java.util.List;

/// What can be restored from the backup store. Times are epoch milliseconds, and lists are sorted
/// by time or by partition.
///
/// @param marked each partition's part of its newest backup, in any state
/// @param completed each partition's newest complete part
/// @param gaps the times between the ranges
/// @param shippedLogs the ids of the backups that hold a shipped log
public record BackupState(
    List<Checkpoint> marked,
    List<Checkpoint> completed,
    List<Range> ranges,
    List<Gap> gaps,
    List<Long> shippedLogs) {

  /// A partition's part of a backup.
  ///
  /// @param isAutomatic whether the cluster took the backup without a request
  /// @param position of the last record in it
  public record Checkpoint(
      int partitionId, long backupId, boolean isAutomatic, long position, long timeMs) {
    /// Camunda's name for the kind of checkpoint.
    public String type() {
      return isAutomatic ? "SCHEDULED_BACKUP" : "MANUAL_BACKUP";
    }
  }

  /// Backups whose shipped logs join up. The cluster can be restored to any time in the range.
  ///
  /// @param first the parts of the first complete backup
  /// @param last the parts of the last complete backup
  public record Range(long fromMs, long toMs, List<Checkpoint> first, List<Checkpoint> last) {}

  /// A time to which the cluster cannot be restored.
  public record Gap(long fromMs, long toMs) {}
}
