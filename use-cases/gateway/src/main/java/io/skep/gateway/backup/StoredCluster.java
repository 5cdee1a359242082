package io.skep.gateway.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupStore.Backup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One cluster's backups in the store. Each of them continues the data of the one before.
///
/// @param id that of the identity. Without one, it is derived from the ID of the first backup
/// @param identity `null` for backups that name no cluster, and for those that a cluster took
///   before it lost data
/// @param restoredFrom the ID of the backup that it was restored from, 0 if it started empty
/// @param sinceMs when it began, or else its first backup; epoch milliseconds
/// @param seen the IDs of the other clusters that it found in the store while it was running
/// @param backups lowest ID first; empty if all are deleted
public record StoredCluster(
    String id,
    @Nullable ClusterIdentity identity,
    long restoredFrom,
    long sinceMs,
    List<String> seen,
    List<Backup> backups) {

  /// A cluster that is known only by its backups.
  ///
  /// @param backups one or more
  static StoredCluster of(String prefix, List<Backup> backups) {
    Backup first = backups.getFirst();
    return new StoredCluster(
        prefix + "-" + first.id(),
        null,
        first.restoredFrom(),
        first.createdAt().toEpochMilli(),
        List.of(),
        backups);
  }

  /// See [ClusterIdentity#isCopyOf].
  public boolean isCopyOf(StoredCluster other) {
    return identity != null && other.identity != null && identity.isCopyOf(other.identity);
  }

  /// Whether no complete backup shows yet that its backups without an identity are really its own:
  /// the last of those was deleted, and it has taken none since.
  public boolean hasOnlyPresumedBackups() {
    return identity != null
        && !has(identity.lastMarkedId())
        && backups.stream().noneMatch(backup -> backup.cluster() != null && backup.isComplete())
        && backups.stream().anyMatch(backup -> backup.cluster() == null);
  }

  public boolean has(long backupId) {
    return backups.stream().anyMatch(backup -> backup.id() == backupId);
  }
}
