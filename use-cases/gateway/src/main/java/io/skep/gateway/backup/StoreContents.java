package io.skep.gateway.backup;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupListing;
import io.skep.port.out.backup.BackupListing.ClusterNote;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The backups in a store, grouped by the cluster that took them.
///
/// @param backups all backups that have files, lowest ID first
/// @param clusters oldest first, including those without backups
/// @param unknown the backups that are too damaged to identify their cluster
/// @param deletions see [BackupListing#deletions]
public record StoreContents(
    List<Backup> backups,
    List<StoredCluster> clusters,
    List<Backup> unknown,
    Map<Long, Set<String>> deletions) {
  private static final String UNNAMED = "unnamed";

  /// Reads the descriptions of all backups.
  ///
  /// @param self a cluster that may not have written to the store yet, or `null`
  /// @throws IOException if the store fails
  public static StoreContents read(
      BackupListing store, ShippedLogs logs, @Nullable ClusterIdentity self) throws IOException {
    var backups = new ArrayList<Backup>();
    for (long id : store.ids()) {
      Backup backup = store.find(id);
      if (backup != null) backups.add(backup);
    }
    // Read these after the backups, because a deletion is recorded before it begins.
    Map<Long, Set<String>> deletions = store.deletions();
    var identities = new TreeMap<String, ClusterIdentity>();
    if (self != null) identities.put(self.id(), self);
    var notes = new TreeMap<String, ClusterNote>();
    for (ClusterNote note : store.notes()) {
      notes.put(note.cluster().id(), note);
      identities.put(note.cluster().id(), note.cluster());
    }
    var named = new ArrayList<Backup>();
    var unnamed = new ArrayList<Backup>();
    var unknown = new ArrayList<Backup>();
    for (Backup backup : backups) {
      ClusterIdentity cluster = backup.cluster();
      if (isRemnant(backup, deletions)) continue;
      if (cluster != null) identities.putIfAbsent(cluster.id(), cluster);
      (cluster != null ? named : backup.partitionCount() > 0 ? unnamed : unknown).add(backup);
    }
    // Copies of one data directory have marked the same backups. The first to be upgraded has them.
    var taken = new HashSet<Long>();
    notes.values().forEach(note -> taken.addAll(note.adopted()));
    var series = new BackupSeries(logs);
    var clusters = new ArrayList<StoredCluster>();
    for (ClusterIdentity identity : identities.values()) {
      ClusterNote note = notes.get(identity.id());
      List<Long> adopted =
          note != null
              ? note.adopted()
              : takenBefore(identity, series, unnamed).stream()
                  .filter(id -> !taken.contains(id))
                  .toList();
      var own = new ArrayList<>(unnamed.stream().filter(b -> adopted.contains(b.id())).toList());
      unnamed.removeAll(own);
      named.stream().filter(backup -> identity.equals(backup.cluster())).forEach(own::add);
      clusters.addAll(split(identity, note == null ? List.of() : note.seen(), series.of(own)));
    }
    for (List<Backup> each : series.of(unnamed)) clusters.add(StoredCluster.of(UNNAMED, each));
    clusters.sort(Comparator.comparingLong(StoredCluster::sinceMs));
    return new StoreContents(backups, clusters, unknown, deletions);
  }

  private static boolean isRemnant(Backup backup, Map<Long, Set<String>> deletions) {
    return backup.isDeleted(deletions) && !backup.isComplete();
  }

  /// What interrupted deletions and late uploads have left.
  public List<Backup> remnants() {
    return backups.stream().filter(backup -> isRemnant(backup, deletions)).toList();
  }

  /// The backups that a cluster took before it had an ID: the series that leads up to the last one
  /// that it marked.
  ///
  /// If that one was deleted, the series before it is only presumed to be the cluster's. Its next
  /// backup either continues the series, or [#split] separates them.
  private static List<Long> takenBefore(
      ClusterIdentity cluster, BackupSeries series, List<Backup> unnamed) throws IOException {
    // The backups before a copy belong to its original.
    if (!cluster.parent().isEmpty()) return List.of();
    List<Backup> early =
        unnamed.stream().filter(backup -> backup.id() <= cluster.lastMarkedId()).toList();
    if (early.isEmpty()
        || early.getLast().restoredFrom() != cluster.restoredFrom()
        || !series.mayLeadTo(early.getLast(), cluster.lastMarkedId(), unnamed)) return List.of();
    return series.of(early).getLast().stream().map(Backup::id).toList();
  }

  /// Only the last series has the cluster's current data. The others have data that it has lost.
  private static List<StoredCluster> split(
      ClusterIdentity identity, List<String> seen, List<List<Backup>> series) {
    var clusters = new ArrayList<StoredCluster>();
    List<Backup> current = series.isEmpty() ? List.of() : series.removeLast();
    for (List<Backup> lost : series) clusters.add(StoredCluster.of(identity.id(), lost));
    long sinceMs = identity.sinceMs();
    if (!current.isEmpty() && current.getFirst().partitionCount() > 0)
      sinceMs = Math.min(sinceMs, current.getFirst().createdAt().toEpochMilli());
    clusters.add(
        new StoredCluster(
            identity.id(), identity, identity.restoredFrom(), sinceMs, seen, current));
    return clusters;
  }

  /// Whether the store has backups that a cluster took before it lost data.
  public boolean hasLostData(StoredCluster cluster) {
    return clusters.stream().anyMatch(other -> other.id().startsWith(cluster.id() + "-"));
  }

  /// The cluster whose data directories this one's are a copy of; `null` if there is none.
  public @Nullable StoredCluster originalOf(StoredCluster copy) {
    return clusters.stream().filter(copy::isCopyOf).findFirst().orElse(null);
  }

  /// The ID of the last backup from before a cluster was copied, or 0. Only copies that have
  /// backups count.
  public long lastSharedWithCopy(StoredCluster original) {
    long lastId = 0;
    for (StoredCluster copy : withBackups())
      if (copy.isCopyOf(original))
        lastId = Math.max(lastId, requireNonNull(copy.identity()).lastMarkedId());
    return lastId;
  }

  /// The clusters that have backups, oldest first.
  public List<StoredCluster> withBackups() {
    return clusters.stream().filter(cluster -> !cluster.backups().isEmpty()).toList();
  }

  /// Whether there is no backup, in whatever state, that has not been deleted.
  public boolean isEmpty() {
    return unknown.isEmpty() && withBackups().isEmpty();
  }

  /// Returns `null` if the store knows no cluster with this ID.
  public @Nullable StoredCluster cluster(String id) {
    return clusters.stream().filter(cluster -> cluster.id().equals(id)).findFirst().orElse(null);
  }

  /// Returns `null` if there is no such backup, or if its cluster is unknown.
  public @Nullable StoredCluster ownerOf(long backupId) {
    return clusters.stream().filter(cluster -> cluster.has(backupId)).findFirst().orElse(null);
  }
}
