package io.skep.gateway.backup;

import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.BackupState.Checkpoint;
import io.skep.domain.protocol.BackupState.Gap;
import io.skep.domain.protocol.BackupState.Range;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Describes what can be restored from a store.
public final class BackupStates {
  private BackupStates() {}

  /// Reads the shipped logs.
  ///
  /// @param own the cluster that asks; `null` for a program that only reads the store
  /// @throws IOException if the store fails
  public static BackupState of(
      StoreContents contents, ShippedLogs logs, @Nullable StoredCluster own) throws IOException {
    var lineages = new Lineages(contents, logs);
    List<StoredCluster> all = contents.withBackups();
    var marked = new TreeMap<Integer, Checkpoint>();
    var completed = new TreeMap<Integer, Checkpoint>();
    for (StoredCluster cluster : own == null ? all : lineages.ancestry(own).reversed())
      for (Backup backup : cluster.backups())
        for (Part part : backup.parts()) {
          marked.put(part.partitionId(), BackupRanges.checkpoint(backup, part));
          if (part.progress() == Progress.COMPLETED)
            completed.put(part.partitionId(), BackupRanges.checkpoint(backup, part));
        }
    List<Range> ranges = BackupRanges.of(all, logs);
    var clusters = new ArrayList<BackupState.Cluster>();
    for (StoredCluster cluster : all) {
      StoredCluster parent = lineages.parentOf(cluster);
      clusters.add(
          new BackupState.Cluster(
              cluster.id(),
              parent == null ? "" : parent.id(),
              contents.originalOf(cluster) == null ? cluster.restoredFrom() : 0,
              cluster.backups().size(),
              lineages.endMs(cluster),
              own != null && own.id().equals(cluster.id()),
              !lineages.successors(cluster, all).isEmpty()));
    }
    return new BackupState(
        List.copyOf(marked.values()),
        List.copyOf(completed.values()),
        ranges,
        gaps(lineages, all, ranges, own),
        contents.backups().stream().filter(Backup::hasLog).map(Backup::id).toList(),
        clusters);
  }

  /// The range of an unrelated cluster or of a test copy neither closes a gap nor opens one.
  private static List<Gap> gaps(
      Lineages lineages, List<StoredCluster> all, List<Range> ranges, @Nullable StoredCluster own)
      throws IOException {
    var gaps = new TreeSet<>(Comparator.comparingLong(Gap::fromMs).thenComparingLong(Gap::toMs));
    var originals = new ArrayList<StoredCluster>();
    for (StoredCluster each : all) if (!lineages.isCopy(each)) originals.add(each);
    for (StoredCluster current : own == null ? lineages.current(originals) : List.of(own)) {
      var ids =
          new ArrayList<>(lineages.ancestry(current).stream().map(StoredCluster::id).toList());
      for (StoredCluster other : originals)
        if (lineages.replaces(current, other)) ids.add(other.id());
      gaps.addAll(
          BackupRanges.gaps(ranges.stream().filter(r -> ids.contains(r.clusterId())).toList()));
    }
    return List.copyOf(gaps);
  }
}
