package io.skep.adapter.backup;

import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.ObjectStore.Sum;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A partition whose files were all stored in a backup.
public final class StoredPartition implements BackupSource.Partition {
  private static final String HISTORY = "history/";

  private final Descriptions descriptions;
  private final ObjectStore objects;
  private final long backupId;
  private final String parent;
  private final PartitionManifest part;

  StoredPartition(Descriptions descriptions, long backupId, PartitionManifest part) {
    this.descriptions = descriptions;
    this.objects = descriptions.objects();
    this.backupId = backupId;
    this.parent = Descriptions.directory(backupId, part.partitionId());
    this.part = part;
  }

  static boolean isHistory(String fileName) {
    return fileName.startsWith(HISTORY);
  }

  static boolean isHistorySegment(String fileName) {
    return isHistory(fileName) && fileName.contains(".segments/");
  }

  PartitionManifest manifest() {
    return part;
  }

  @Override
  public UUID group() {
    return UUID.fromString(part.group());
  }

  @Override
  public long term() {
    return part.term();
  }

  @Override
  public long bytes() {
    return part.files().stream().mapToLong(StoredFile::bytes).sum();
  }

  @Override
  public void fetch(Path directory) throws IOException {
    for (StoredFile file : part.files()) fetch(file, directory);
  }

  /// Leaves no file in the directory if it is damaged.
  void fetch(StoredFile file, Path directory) throws IOException {
    Path to = directory.resolve(file.name()).normalize();
    if (!to.startsWith(directory.normalize()))
      throw new IOException(
          "Expected names within the partition in %s, but there is '%s'"
              .formatted(objects.locate(parent), file.name()));
    Files.createDirectories(to.getParent());
    DamagedBackupException damage =
        damage(
            file,
            objects.download(parent + file.name(), to)
                ? Sum.of(to, file.checksummedBytes())
                : null);
    if (damage == null) return;
    Files.deleteIfExists(to);
    throw damage;
  }

  @Override
  public List<DamagedBackupException> damages() throws IOException {
    return List.copyOf(damagesByName().values());
  }

  Map<String, DamagedBackupException> damagesByName() throws IOException {
    var damages = new LinkedHashMap<String, DamagedBackupException>();
    for (StoredFile file : part.files()) {
      DamagedBackupException damage = damage(file);
      if (damage != null) damages.put(file.name(), damage);
    }
    return damages;
  }

  /// Reads a file.
  ///
  /// @return `null` if it is intact
  /// @throws IOException if the store fails, which says nothing about the file
  @Nullable DamagedBackupException damage(StoredFile file) throws IOException {
    return damage(file, sum(file));
  }

  @Nullable Sum sum(StoredFile file) throws IOException {
    return objects.sum(parent + file.name(), file.checksummedBytes());
  }

  /// @param found `null` if the file is missing
  @Nullable DamagedBackupException damage(StoredFile file, @Nullable Sum found) {
    String damage =
        found == null ? descriptions.missing(parent + file.name()) : difference(file, found);
    return damage == null ? null : new DamagedBackupException(damage, isHistory(file.name()));
  }

  Map<String, Stamp> stamps() throws IOException {
    return objects.stamps(parent);
  }

  /// See [ObjectStore#copy].
  boolean copy(StoredFile file, String to) throws IOException {
    return objects.copy(parent + file.name(), to);
  }

  /// Replaces a damaged file with the same file of another backup.
  void replace(StoredFile file, StoredPartition intact) throws IOException {
    if (!isCurrent()) return;
    String name = parent + file.name();
    if (!intact.copy(file, name)) return;
    if (descriptions.beginning(backupId) == null) objects.discard(name);
  }

  /// Whether the backup is neither deleted nor replaced, and the part is unchanged.
  boolean isCurrent() throws IOException {
    return objects.read(Descriptions.directory(backupId) + Descriptions.BEGINNING) != null
        && part.equals(descriptions.part(backupId, part.partitionId()));
  }

  /// Writes into the manifest which files are damaged, or that none is any longer.
  ///
  /// @return `false` if the part has changed since it was read
  boolean record(Map<String, DamagedBackupException> damages) throws IOException {
    Instant now = descriptions.clock().instant();
    List<String> names = List.copyOf(damages.keySet());
    if (names.isEmpty() ? !part.isDamaged() : names.equals(part.damagedFiles())) return true;
    if (!isCurrent()) return false;
    if (names.isEmpty()) descriptions.write(backupId, part.repaired(now));
    else {
      String reason = String.valueOf(damages.values().iterator().next().getMessage());
      descriptions.write(backupId, part.damaged(reason, names, now));
    }
    return true;
  }

  private @Nullable String difference(StoredFile file, Sum found) {
    String location = objects.locate(parent + file.name());
    if (found.bytes() != file.bytes())
      return "Expected %d bytes in %s, but there are %d: the backup is damaged"
          .formatted(file.bytes(), location, found.bytes());
    String sum = HexFormat.of().toHexDigits(found.crc32c());
    return sum.equals(file.crc32c())
        ? null
        : "Expected checksum %s of %s, but it is %s: the backup is damaged"
            .formatted(file.crc32c(), location, sum);
  }
}
