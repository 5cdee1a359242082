package io.skep.adapter.backup;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.ObjectStore.Sum;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedLog;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Checks stored files against their manifests. Without reading, a check notices every file that is
/// missing or was written to. Only reading finds the damage that a disk does by itself.
final class StoredFileChecks implements BackupFileChecks {
  private static final long LEAST_FILE_BYTES = 64 << 10;
  private static final int MOST_REMEMBERED_PARTS = 50_000;

  private final Supplier<Descriptions> descriptions;
  private final StoredLogs logs;

  /// By a part's directory, the hash of the stamps with which it was last checked. Otherwise a
  /// store that was copied, and has other stamps than its manifests, would be read at every check.
  private final Map<String, Integer> checkedStamps = new ConcurrentHashMap<>();

  StoredFileChecks(Supplier<Descriptions> descriptions) {
    this.descriptions = descriptions;
    this.logs = new StoredLogs(descriptions);
  }

  @Override
  public Round begin() {
    if (checkedStamps.size() > MOST_REMEMBERED_PARTS) checkedStamps.clear();
    return new OneRound();
  }

  /// What is equal in all copies of a file.
  private record FileKey(int partitionId, String name, long bytes, String crc32c) {
    FileKey(StoredPartition part, StoredFile file) {
      this(part.manifest().partitionId(), file.name(), file.bytes(), file.crc32c());
    }
  }

  /// The content of hard links, or of one of the [SharedFiles].
  private record Shared(Stamp stamp, FileKey file) {}

  /// Whether a backup has neither been deleted nor replaced since it was listed.
  private boolean isThere(Backup backup) throws IOException {
    try {
      Beginning beginning = descriptions.get().beginning(backup.id());
      return beginning != null && Instant.parse(beginning.createdAt()).equals(backup.createdAt());
    } catch (DamagedBackupException _) {
      return false;
    }
  }

  private List<StoredPartition> parts(Backup backup) throws IOException {
    var parts = new ArrayList<StoredPartition>();
    for (Part each : backup.parts()) {
      try {
        PartitionManifest part = descriptions.get().part(backup.id(), each.partitionId());
        if (part != null && part.wasCompleted())
          parts.add(new StoredPartition(descriptions.get(), backup.id(), part));
      } catch (DamagedBackupException _) {
        // The backup's description reports it.
      }
    }
    return isThere(backup) ? parts : List.of();
  }

  private final class OneRound implements Round {
    private final Map<Shared, Sum> sums = new HashMap<>();
    private long readBytes;

    @Override
    public long readBytes() {
      return readBytes;
    }

    @Override
    public String check(Backup backup, boolean readsAll) throws IOException {
      for (StoredPartition part : parts(backup)) check(backup.id(), part, readsAll);
      try {
        if (backup.hasLog())
          for (int id = 1; id <= backup.partitionCount(); id++) checkLog(backup.id(), id, readsAll);
        return "";
      } catch (DamagedLogException e) {
        return isThere(backup) ? String.valueOf(e.getMessage()) : "";
      }
    }

    private void check(long backupId, StoredPartition part, boolean readsAll) throws IOException {
      PartitionManifest manifest = part.manifest();
      Map<String, Stamp> stamps = part.stamps();
      String directory = Descriptions.directory(backupId, manifest.partitionId());
      Integer hash = stamps.hashCode();
      if (!readsAll && hash.equals(checkedStamps.get(directory))) return;
      var damages = new LinkedHashMap<String, DamagedBackupException>();
      for (StoredFile file : manifest.files()) {
        Stamp stamp = stamps.get(file.name());
        boolean isChanged = stamp == null || file.isChanged(stamp);
        if (readsAll || isChanged || manifest.suspects(file)) read(part, file, stamp, damages);
      }
      if (part.record(damages)) checkedStamps.put(directory, hash);
    }

    /// @param damages gets the file's damage
    /// @return whether the file is intact
    private boolean read(
        StoredPartition part,
        StoredFile file,
        @Nullable Stamp stamp,
        Map<String, DamagedBackupException> damages)
        throws IOException {
      Shared shared =
          stamp == null || stamp.inode() == null
              ? null
              : new Shared(stamp, new FileKey(part, file));
      Sum sum = shared == null ? null : sums.get(shared);
      if (sum == null) {
        sum = part.sum(file);
        readBytes += Math.max(LEAST_FILE_BYTES, file.bytes());
        if (shared != null && sum != null) sums.put(shared, sum);
      }
      DamagedBackupException damage = part.damage(file, sum);
      if (damage != null) damages.put(file.name(), damage);
      return damage == null;
    }

    private void checkLog(long backupId, int partitionId, boolean readsAll) throws IOException {
      ShippedLog log = ShippedLog.find(logs, backupId, partitionId);
      if (log == null) return;
      if (log.isBroken())
        throw new DamagedLogException(
            "Expected the entries after %d in %s, but they are missing: the shipped log is damaged"
                .formatted(log.lastIndex(), logs.locate(backupId, partitionId)));
      if (readsAll) logs.read(log.files(), (_, entries) -> checkDocuments(backupId, entries));
    }

    private void checkDocuments(long backupId, List<ShippedEntry> entries) throws IOException {
      long bytes = 0;
      for (ShippedEntry entry : entries) {
        bytes += entry.entry().content().length;
        for (Content content : entry.documents()) {
          logs.checkDocument(backupId, content);
          readBytes += Math.max(LEAST_FILE_BYTES, content.size());
        }
      }
      readBytes += Math.max(LEAST_FILE_BYTES, bytes);
    }

    /// Holds one backup's manifests at a time: together they may list millions of files.
    @Override
    public void repair(List<Backup> backups) throws IOException {
      var intact = new HashMap<FileKey, @Nullable StoredPartition>();
      for (Backup backup : backups)
        if (backup.isDamaged())
          for (StoredPartition part : parts(backup))
            for (StoredFile file : part.manifest().files())
              if (part.manifest().suspects(file)) intact.put(new FileKey(part, file), null);
      if (intact.isEmpty()) return;
      var damaged = new ArrayList<Backup>();
      for (Backup backup : backups) {
        boolean isDamaged = false;
        for (StoredPartition part : parts(backup)) isDamaged |= !checkCopies(part, intact);
        if (isDamaged) damaged.add(backup);
      }
      for (Backup backup : damaged)
        for (StoredPartition part : parts(backup))
          if (part.manifest().isDamaged()) replace(part, intact);
    }

    /// @param intact has the files to read, and gets a part with an intact copy of each
    /// @return whether the part has no damaged one
    private boolean checkCopies(
        StoredPartition part, Map<FileKey, @Nullable StoredPartition> intact) throws IOException {
      List<StoredFile> files =
          part.manifest().files().stream()
              .filter(
                  file ->
                      part.manifest().suspects(file) || intact.containsKey(new FileKey(part, file)))
              .toList();
      if (files.isEmpty()) return true;
      Map<String, Stamp> stamps = part.stamps();
      var damages = new LinkedHashMap<String, DamagedBackupException>();
      for (StoredFile file : files)
        if (read(part, file, stamps.get(file.name()), damages))
          intact.replace(new FileKey(part, file), null, part);
      part.record(damages);
      return damages.isEmpty();
    }

    private void replace(StoredPartition part, Map<FileKey, @Nullable StoredPartition> intact)
        throws IOException {
      List<StoredFile> files =
          part.manifest().files().stream().filter(part.manifest()::suspects).toList();
      if (files.stream().allMatch(file -> intact.get(new FileKey(part, file)) == null)) return;
      Map<String, Stamp> before = part.stamps();
      for (StoredFile file : files) {
        var key = new FileKey(part, file);
        StoredPartition source = intact.get(key);
        // A shared file may have been replaced for another backup.
        if (source == null || read(part, file, before.get(file.name()), new HashMap<>())) continue;
        part.replace(file, source);
        // The intact content has the stamp that decayed content kept.
        sums.keySet().removeIf(shared -> shared.file().equals(key));
      }
      Map<String, Stamp> stamps = part.stamps();
      var damages = new LinkedHashMap<String, DamagedBackupException>();
      for (StoredFile file : files) read(part, file, stamps.get(file.name()), damages);
      part.record(damages);
    }
  }
}
