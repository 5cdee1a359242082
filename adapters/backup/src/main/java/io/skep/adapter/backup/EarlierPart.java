package io.skep.adapter.backup;

import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A partition's part of an earlier backup, whose files a new backup need not upload. A file is
/// read before it is reused if its stamp has changed, or if a check has found the part damaged.
final class EarlierPart {
  private static final Logger LOG = LoggerFactory.getLogger(EarlierPart.class);

  private final StoredPartition stored;
  private final boolean isOwn;
  private final Map<String, Stamp> stamps;
  private final Map<String, StoredFile> files = new HashMap<>();
  private final Map<String, DamagedBackupException> damages = new LinkedHashMap<>();

  private EarlierPart(StoredPartition stored, boolean isOwn) throws IOException {
    this.stored = stored;
    this.isOwn = isOwn;
    stamps = stored.stamps();
    for (StoredFile file : stored.manifest().files()) files.put(file.identity(), file);
  }

  /// The newest one that is not of an unrelated cluster, `null` if there is none.
  static @Nullable EarlierPart find(
      Descriptions descriptions, long backupId, PartitionManifest begun) throws IOException {
    ClusterIdentity own = begun.cluster();
    for (long id : descriptions.ids().reversed()) {
      if (id >= backupId) continue;
      try {
        PartitionManifest part = descriptions.part(id, begun.partitionId());
        if (part == null || !part.wasCompleted()) continue;
        ClusterIdentity other = part.cluster();
        boolean isOwn = own != null && other != null && other.id().equals(own.id());
        if (isOwn || own == null || other == null || other.id().equals(own.parent()))
          return new EarlierPart(new StoredPartition(descriptions, id, part), isOwn);
      } catch (IOException e) {
        LOG.warn("Could not read backup {}: {}. Uploading all files", id, e.getMessage());
        break;
      }
    }
    return null;
  }

  /// Whether a new backup may refer to its objects. Clusters share none, because only the backups
  /// of one cluster begin in the order of their IDs, which [SharedFiles] relies on.
  boolean isShareable() {
    return isOwn && stored.manifest().upload() != null;
  }

  /// See [StoredPartition#isCurrent].
  boolean isCurrent() throws IOException {
    return stored.isCurrent();
  }

  /// The wanted file as a reference to this part's object; `null` if it has no intact one.
  @Nullable StoredFile refer(StoredFile wanted) {
    StoredFile file = intact(wanted);
    return file == null
        ? null
        : wanted.sharedAs(file.object()).stamped(stamps.get(file.name())).asNew(false);
  }

  /// A copy only saves an upload. The store may refuse it for good, as for an archived source.
  ///
  /// @return whether the file is there now
  boolean copy(StoredFile wanted, String to) {
    StoredFile file = intact(wanted);
    try {
      return file != null && stored.copy(file, to);
    } catch (IOException e) {
      LOG.warn(
          "The backup store could not copy a file: {}. Uploading the file instead", e.getMessage());
      return false;
    }
  }

  private @Nullable StoredFile intact(StoredFile wanted) {
    StoredFile file = files.get(wanted.identity());
    if (file == null || !file.hasContentOf(wanted)) return null;
    try {
      boolean isTrusted =
          !stored.manifest().isDamaged() && file.isUnchanged(stamps.get(file.name()));
      DamagedBackupException damage = isTrusted ? null : stored.damage(file);
      if (damage == null) return file;
      LOG.warn("{}. Uploading the file again", damage.getMessage());
      damages.put(file.name(), damage);
    } catch (IOException e) {
      LOG.warn(
          "Could not read a file of the previous backup: {}. Uploading it again", e.getMessage());
    }
    files.remove(wanted.identity());
    return null;
  }

  /// Marks the part as damaged if a file was, so that the background check repairs it.
  void recordDamage() {
    if (!isOwn || damages.isEmpty() || stored.manifest().isDamaged()) return;
    try {
      stored.record(damages);
      stored.recordInOtherBackups(damages);
    } catch (IOException e) {
      LOG.warn("Could not mark an earlier backup as damaged: {}", e.getMessage());
    }
  }
}
