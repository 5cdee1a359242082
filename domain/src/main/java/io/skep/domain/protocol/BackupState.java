package io.skep.domain.protocol;

import java.util.List;

/// What can be restored from the backup store. Times are epoch milliseconds, and lists are sorted
/// by time or by partition.
///
/// @param marked each partition's part of its newest backup, in any state
/// @param completed each partition's newest complete part
/// @param gaps the times between the ranges
/// @param shippedLogs the ids of the backups that hold a shipped log
/// @param clusters those that have backups in the store, oldest first
public record BackupState(
    List<Checkpoint> marked,
    List<Checkpoint> completed,
    List<Range> ranges,
    List<Gap> gaps,
    List<Long> shippedLogs,
    List<Cluster> clusters) {

  /// A cluster that has backups in the store.
  ///
  /// @param parentId of the cluster that it was restored from, empty if none is known
  /// @param restoredFrom the ID of the backup that it was restored from, 0 if it started empty
  /// @param untilMs the newest time that the store has of it
  /// @param isOwn whether it is the cluster that answers
  /// @param isReplaced whether a restored cluster has taken its place
  public record Cluster(
      String id,
      String parentId,
      long restoredFrom,
      int backupCount,
      long untilMs,
      boolean isOwn,
      boolean isReplaced) {}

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
  /// @param clusterId of the cluster that took them
  public record Range(
      long fromMs, long toMs, List<Checkpoint> first, List<Checkpoint> last, String clusterId) {}

  /// A time to which the cluster cannot be restored.
  public record Gap(long fromMs, long toMs) {}
}
