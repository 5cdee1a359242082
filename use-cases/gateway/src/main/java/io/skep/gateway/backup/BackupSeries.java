package io.skep.gateway.backup;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Groups backups into series within which no partition's position decreases. This separates the
/// clusters of releases that wrote no identity, and finds the moment at which a cluster lost a
/// partition's data.
record BackupSeries(ShippedLogs logs) {
  /// The evidence that one backup continues another.
  private enum Link {
    CONTRADICTED,
    POSSIBLE,
    /// The shipped log of the earlier one leads to the later one.
    SHIPPED
  }

  /// Sorts backups into series.
  ///
  /// @param backups lowest ID first
  /// @return ordered by their last backups
  List<List<Backup>> of(List<Backup> backups) throws IOException {
    var all = new ArrayList<List<Backup>>();
    for (Backup backup : backups) {
      int index = continuedBy(backup, all);
      List<Backup> series = index < 0 ? new ArrayList<>() : all.remove(index);
      series.add(backup);
      all.add(series);
    }
    return all;
  }

  /// Whether a backup has an ID, or nothing contradicts that its cluster has since taken the
  /// missing backup with that ID.
  ///
  /// @param all the backups among which its series may continue, lowest ID first
  boolean mayLeadTo(Backup backup, long laterId, List<Backup> all) throws IOException {
    if (backup.id() == laterId) return true;
    for (List<Backup> series : of(all))
      if (series.contains(backup) && lastWithParts(series).id() > laterId) return false;
    if (!backup.hasLog()) return true;
    try {
      ShippedLog log = ShippedLog.find(logs, backup.id(), Routing.DEPLOYMENT_PARTITION);
      return log != null && log.nextBackupId() > backup.id() && log.nextBackupId() <= laterId;
    } catch (DamagedLogException _) {
      return false;
    }
  }

  /// @return -1 if the backup begins a series
  private int continuedBy(Backup backup, List<List<Backup>> all) throws IOException {
    int possible = -1;
    for (int index = 0; index < all.size(); index++) {
      Link link = link(lastWithParts(all.get(index)), backup);
      if (link == Link.SHIPPED) return index;
      if (link == Link.POSSIBLE) possible = index;
    }
    return possible;
  }

  private static Backup lastWithParts(List<Backup> series) {
    return series.reversed().stream()
        .filter(backup -> backup.partitionCount() > 0 && !backup.parts().isEmpty())
        .findFirst()
        .orElse(series.getLast());
  }

  private Link link(Backup earlier, Backup later) throws IOException {
    // Without its description, a backup has no layout to compare.
    if (earlier.partitionCount() == 0 || later.partitionCount() == 0) return Link.POSSIBLE;
    if (earlier.restoredFrom() != later.restoredFrom()) return Link.CONTRADICTED;
    // A forced recovery continues from a survivor that may have been behind.
    long recovery = Recovery.idOf(later.layout());
    if (recovery != Recovery.idOf(earlier.layout()))
      return recovery == 0 ? Link.CONTRADICTED : Link.POSSIBLE;
    Link link = Link.POSSIBLE;
    for (Part part : later.parts()) {
      int id = part.partitionId();
      Part before = partOf(earlier, id);
      if (before == null || baseOf(earlier, id) != baseOf(later, id)) continue;
      // Two new clusters take their first backups at the same position.
      long least = later.cluster() == null ? before.position() + 1 : before.position();
      if (part.position() < least) return Link.CONTRADICTED;
      Link ofLogs = earlier.hasLog() ? linkOfLogs(earlier.id(), later.id(), id) : Link.POSSIBLE;
      if (ofLogs == Link.CONTRADICTED) return ofLogs;
      if (ofLogs == Link.SHIPPED) link = ofLogs;
    }
    return link;
  }

  private Link linkOfLogs(long earlierId, long laterId, int partitionId) throws IOException {
    try {
      ShippedHead head = logs.head(earlierId, partitionId);
      if (head != null && head.nextBackupId() == laterId) return Link.SHIPPED;
      ShippedLog log = ShippedLog.find(logs, earlierId, partitionId);
      ShippedHead next = logs.head(laterId, partitionId);
      return log != null && next != null && next.start().index() < log.lastIndex()
          ? Link.CONTRADICTED
          : Link.POSSIBLE;
    } catch (DamagedLogException _) {
      return Link.POSSIBLE;
    }
  }

  private static @Nullable Part partOf(Backup backup, int partitionId) {
    return backup.parts().stream()
        .filter(part -> part.partitionId() == partitionId)
        .findFirst()
        .orElse(null);
  }

  private static long baseOf(Backup backup, int partitionId) {
    ClusterLayout layout = backup.layout();
    PartitionLayout partition = layout == null ? null : layout.partition(partitionId);
    return partition == null ? 0 : partition.base();
  }
}
