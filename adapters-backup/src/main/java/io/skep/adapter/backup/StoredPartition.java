package io.skep.adapter.backup;

import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.disk.Checksums;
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
        damage(file, objects.download(parent + file.name(), to) ? to : null);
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
  @SuppressWarnings("NullAway") // The inspection may return null, which is passed through.
  @Nullable DamagedBackupException damage(StoredFile file) throws IOException {
    return objects.inspect(parent + file.name(), found -> damage(file, found));
  }

  private @Nullable DamagedBackupException damage(StoredFile file, @Nullable Path found)
      throws IOException {
    String damage =
        found == null ? descriptions.missing(parent + file.name()) : difference(file, found);
    return damage == null
        ? null
        : new DamagedBackupException(damage, isHistorySegment(file.name()));
  }

  Map<String, Stamp> stamps() throws IOException {
    return objects.stamps(parent);
  }

  /// See [ObjectStore#copy].
  boolean copy(StoredFile file, String to) throws IOException {
    return objects.copy(parent + file.name(), to);
  }

  /// Whether the backup is neither deleted nor replaced, and nobody else has changed the part.
  boolean isCurrent() throws IOException {
    return objects.read(Descriptions.directory(backupId) + Descriptions.BEGINNING) != null
        && part.equals(descriptions.part(backupId, part.partitionId()));
  }

  /// Writes into the manifest which files are damaged, or that none is any longer.
  void record(Map<String, DamagedBackupException> damages) throws IOException {
    Instant now = descriptions.clock().instant();
    List<String> names = List.copyOf(damages.keySet());
    boolean isRecorded = names.isEmpty() ? !part.isDamaged() : names.equals(part.damagedFiles());
    if (isRecorded || !isCurrent()) return;
    if (names.isEmpty()) descriptions.write(backupId, part.mended(now));
    else {
      String reason = String.valueOf(damages.values().iterator().next().getMessage());
      descriptions.write(backupId, part.damaged(reason, names, now));
    }
  }

  private @Nullable String difference(StoredFile file, Path found) throws IOException {
    String location = objects.locate(parent + file.name());
    long bytes = Files.size(found);
    if (bytes != file.bytes())
      return "Expected %d bytes in %s, but there are %d: the backup is damaged"
          .formatted(file.bytes(), location, bytes);
    if (file.checksummedBytes() > bytes)
      return "Expected a checksum of %s, but its manifest is damaged".formatted(location);
    String sum = HexFormat.of().toHexDigits(Checksums.of(found, file.checksummedBytes()));
    return sum.equals(file.crc32c())
        ? null
        : "Expected checksum %s of %s, but it is %s: the backup is damaged"
            .formatted(file.crc32c(), location, sum);
  }
}
