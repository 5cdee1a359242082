package io.skep.partition.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Recovery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares the cluster layout at the start of a backup with a later layout, to decide whether the
/// backup still fits the cluster. A backup's layout is `null` if the cluster still had its
/// configured layout.
final class BackupLayouts {
  private BackupLayouts() {}

  /// Whether the cluster has been neither restored nor recovered by force since the backup.
  static boolean isSameHistory(@Nullable ClusterLayout ofBackup, ClusterLayout now) {
    return (ofBackup == null ? 0 : ofBackup.founding().backupId()) == now.founding().backupId()
        && Recovery.idOf(ofBackup) == Recovery.idOf(now);
  }

  /// Whether the backup's layout has the current partitions and slots, so that a restore can replay
  /// new log entries on top of the backup. Replicas may have moved.
  static boolean isContinuedBy(@Nullable ClusterLayout ofBackup, ClusterLayout now) {
    if (!isSameHistory(ofBackup, now) || !now.allowsBackups()) return false;
    ClusterLayout then = ofBackup == null ? configured(now) : ofBackup;
    return bases(then).equals(bases(now))
        && !now.mayHaveMovedSlotsSince(then)
        // The next base grows when a partition is deleted; after a restore, with every change.
        && (now.skipsKeys() || now.nextBase() == then.nextBase());
  }

  /// Whether a cluster change that has ended since the backup has changed the zones.
  static boolean hasOutdatedZones(@Nullable ClusterLayout ofBackup, ClusterLayout now) {
    if (now.step() != null) return false;
    return ofBackup == null ? !now.zones().isEmpty() : !ofBackup.zones().equals(now.zones());
  }

  private static ClusterLayout configured(ClusterLayout now) {
    Founding founding = now.founding();
    return ClusterLayout.first(founding, now.partitions().subList(0, founding.partitions()), 0);
  }

  private static List<Long> bases(ClusterLayout layout) {
    return layout.partitions().stream().map(PartitionLayout::base).toList();
  }
}
