package io.skep.gateway.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupSource.Erasure;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Determines how the clusters in a backup store are related by restores (ADR 89). Not thread-safe.
/// Methods fail with an [IOException] if the store does.
public final class Lineages {
  private final StoreContents contents;
  private final ShippedLogs logs;
  private final Map<String, Long> endsMs = new HashMap<>();

  public Lineages(StoreContents contents, ShippedLogs logs) {
    this.contents = contents;
    this.logs = logs;
  }

  /// The cluster that this one was restored or copied from; `null` if it started empty, or that is
  /// unknown.
  public @Nullable StoredCluster parentOf(StoredCluster cluster) {
    StoredCluster original = contents.originalOf(cluster);
    if (original != null || cluster.restoredFrom() == 0) return original;
    ClusterIdentity identity = cluster.identity();
    String parent = identity == null ? "" : identity.parent();
    StoredCluster owner = contents.ownerOf(cluster.restoredFrom());
    // After a deletion, another cluster may have used the backup's ID.
    boolean isParent =
        owner != null
            && owner.sinceMs() <= cluster.sinceMs()
            && (parent.isEmpty() || owner.id().startsWith(parent));
    return isParent ? owner : contents.cluster(parent);
  }

  /// The cluster and its known ancestors, nearest first.
  public List<StoredCluster> ancestry(StoredCluster cluster) {
    var all = new ArrayList<StoredCluster>();
    for (StoredCluster each = cluster; each != null && !all.contains(each); each = parentOf(each))
      all.add(each);
    return all;
  }

  private boolean areRelated(StoredCluster later, StoredCluster earlier) {
    ClusterIdentity one = later.identity();
    ClusterIdentity other = earlier.identity();
    if (one != null && other != null && one.lineage().equals(other.lineage())) return true;
    StoredCluster root = ancestry(later).getLast();
    if (root.id().equals(ancestry(earlier).getLast().id())) return true;
    // The backup that links them is gone, and named no cluster.
    ClusterIdentity ofRoot = root.identity();
    return root.restoredFrom() != 0
        && (ofRoot == null || ofRoot.parent().isEmpty())
        && other == null;
  }

  /// Whether a cluster has taken the place of another: it is of the same lineage, and began after
  /// the other had ended. A test copy replaces nothing, because its original keeps running.
  public boolean replaces(StoredCluster later, StoredCluster earlier) throws IOException {
    return !later.id().equals(earlier.id())
        && later.restoredFrom() != 0
        && !later.isCopyOf(earlier)
        && areRelated(later, earlier)
        && !earlier.seen().contains(later.id())
        && endMs(earlier) <= later.sinceMs();
  }

  /// Those among some clusters that have replaced this one.
  public List<StoredCluster> successors(StoredCluster cluster, List<StoredCluster> among)
      throws IOException {
    var found = new ArrayList<StoredCluster>();
    for (StoredCluster other : among) if (replaces(other, cluster)) found.add(other);
    return found;
  }

  /// Those of some clusters that none of the others has replaced.
  public List<StoredCluster> current(List<StoredCluster> among) throws IOException {
    var found = new ArrayList<StoredCluster>();
    for (StoredCluster each : among) if (successors(each, among).isEmpty()) found.add(each);
    return found;
  }

  /// The newest time that the store has of a cluster, epoch milliseconds.
  public long endMs(StoredCluster cluster) throws IOException {
    Long known = endsMs.get(cluster.id());
    if (known != null) return known;
    long endMs = cluster.sinceMs();
    // A backup without a log may follow one whose log continues.
    for (Backup backup : cluster.backups().reversed()) {
      endMs = Math.max(endMs, backup.createdAt().toEpochMilli());
      if (!backup.hasLog()) continue;
      for (int id = 1; id <= backup.partitionCount(); id++)
        endMs = Math.max(endMs, shippedUntilMs(backup.id(), id));
      break;
    }
    endsMs.put(cluster.id(), endMs);
    return endMs;
  }

  private long shippedUntilMs(long backupId, int partitionId) throws IOException {
    try {
      ShippedLog log = ShippedLog.find(logs, backupId, partitionId);
      return log == null ? 0 : log.untilMs();
    } catch (DamagedLogException _) {
      return 0;
    }
  }

  /// Whether an erasure concerns a cluster's data. One that a test copy or an unrelated cluster
  /// made does not.
  boolean concerns(Erasure erasure, StoredCluster cluster) throws IOException {
    StoredCluster eraser = contents.cluster(erasure.clusterId());
    List<StoredCluster> ancestry = ancestry(cluster);
    if (eraser == null || ancestry.stream().anyMatch(each -> each.id().startsWith(eraser.id())))
      return true;
    for (StoredCluster each : ancestry)
      if (!replaces(eraser, each) && !replaces(each, eraser)) return false;
    return !isCopy(eraser);
  }

  /// Whether a cluster began while another one of its lineage was running.
  boolean isCopy(StoredCluster cluster) throws IOException {
    if (contents.originalOf(cluster) != null) return true;
    for (StoredCluster other : contents.clusters())
      if (cluster.restoredFrom() != 0
          && !other.id().startsWith(cluster.id())
          && other.sinceMs() <= cluster.sinceMs()
          && areRelated(cluster, other)
          && !replaces(cluster, other)) return true;
    return false;
  }

  /// Whether the operator skipped an erasure when this cluster or an ancestor was restored.
  boolean hasSkipped(Erasure erasure, StoredCluster cluster) {
    return ancestry(cluster).stream()
        .anyMatch(each -> erasure.skippedByRestoresOf().contains(each.restoredFrom()));
  }

  private String origin(StoredCluster cluster) {
    StoredCluster original = contents.originalOf(cluster);
    if (original != null) return "copy of " + original.id();
    return cluster.restoredFrom() == 0
        ? "created empty"
        : "restored from backup " + cluster.restoredFrom();
  }

  /// Describes a cluster's origin and its backups, for operators.
  public String describe(StoredCluster cluster) throws IOException {
    int count = cluster.backups().size();
    return "%s (%s, %d %s, data until %s)"
        .formatted(
            cluster.id(),
            origin(cluster),
            count,
            count == 1 ? "backup" : "backups",
            Instant.ofEpochMilli(endMs(cluster)).truncatedTo(ChronoUnit.SECONDS));
  }
}
