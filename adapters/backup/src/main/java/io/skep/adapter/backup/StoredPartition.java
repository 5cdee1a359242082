package io.skep.adapter.backup;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.ObjectStore.Sum;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.disk.Disk;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    for (List<StoredFile> pieces : wholeFiles().values()) fetch(pieces, directory);
  }

  /// By the name of each file, its pieces or the file itself.
  Map<String, List<StoredFile>> wholeFiles() {
    return part.files().stream()
        .collect(groupingBy(StoredFile::wholeName, LinkedHashMap::new, toList()));
  }

  /// Leaves no file in the directory if it is damaged.
  ///
  /// @param pieces one of the [#wholeFiles]
  void fetch(List<StoredFile> pieces, Path directory) throws IOException {
    String name = pieces.getFirst().wholeName();
    Path to = directory.resolve(name).normalize();
    if (!to.startsWith(directory.normalize()))
      throw new IOException(
          "Expected names within the partition in %s, but there is '%s'"
              .formatted(objects.locate(parent), name));
    Files.createDirectories(to.getParent());
    try {
      download(pieces.getFirst(), to);
      if (pieces.size() > 1) append(pieces.subList(1, pieces.size()), to);
    } catch (DamagedBackupException e) {
      Files.deleteIfExists(to);
      throw e;
    }
  }

  private void download(StoredFile file, Path to) throws IOException {
    boolean isThere = objects.download(file.location(parent), to);
    DamagedBackupException damage =
        damage(file, isThere ? Sum.of(to, file.checksummedBytes()) : null);
    if (damage != null) throw damage;
  }

  private void append(List<StoredFile> pieces, Path to) throws IOException {
    try (var out = FileChannel.open(to, StandardOpenOption.APPEND)) {
      for (StoredFile piece : pieces) {
        byte[] content = objects.read(piece.location(parent));
        DamagedBackupException damage = damage(piece, content == null ? null : Sum.of(content));
        if (damage != null) throw damage;
        Disk.REAL.write(out, ByteBuffer.wrap(content));
      }
      Disk.REAL.sync(out);
    }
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
    return objects.sum(file.location(parent), file.checksummedBytes());
  }

  /// @param found `null` if the file is missing
  @Nullable DamagedBackupException damage(StoredFile file, @Nullable Sum found) {
    String damage = found == null ? missing(file) : difference(file, found);
    return damage == null ? null : new DamagedBackupException(damage, isHistory(file.name()));
  }

  private String missing(StoredFile file) {
    String missing = descriptions.missing(file.location(parent));
    return file.object() == null
        ? missing
        : missing
            + ". Check that no lifecycle rule expires `shared/`, and that a copy of the backup includes it";
  }

  /// By the names in the manifest. A missing file has none.
  Map<String, Stamp> stamps() throws IOException {
    if (part.upload() == null) return objects.stamps(parent);
    return new SharedFiles(objects).stamps(part.partitionId(), part.files());
  }

  /// See [ObjectStore#copy].
  boolean copy(StoredFile file, String to) throws IOException {
    return objects.copy(file.location(parent), to);
  }

  /// Replaces a damaged file with the same file of another backup.
  void replace(StoredFile file, StoredPartition intact) throws IOException {
    if (!isCurrent()) return;
    String name = file.location(parent);
    StoredFile source =
        intact.part.files().stream()
            .filter(it -> it.name().equals(file.name()))
            .findFirst()
            .orElseThrow();
    if (source.location(intact.parent).equals(name) || !intact.copy(source, name)) return;
    // Other backups may use a shared file.
    if (file.object() == null && descriptions.beginning(backupId) == null) objects.discard(name);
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

  /// Marks the cluster's other backups that use the same damaged objects, so that none of them
  /// counts as complete, and the next backup does not use these objects.
  ///
  /// @param damages by the names in this part
  void recordInOtherBackups(Map<String, DamagedBackupException> damages) throws IOException {
    var damaged = new HashSet<String>();
    for (StoredFile file : part.files())
      if (file.object() != null && damages.containsKey(file.name())) damaged.add(file.object());
    if (damaged.isEmpty()) return;
    for (long id : descriptions.ids().reversed()) {
      try {
        PartitionManifest other = id == backupId ? null : descriptions.part(id, part.partitionId());
        if (other != null) new StoredPartition(descriptions, id, other).recordUseOf(damaged);
      } catch (DamagedBackupException _) {
        // That backup is not complete either.
      }
    }
  }

  private void recordUseOf(Set<String> damagedObjects) throws IOException {
    if (part.files().stream().noneMatch(file -> damagedObjects.contains(file.object()))) return;
    var damages = new LinkedHashMap<String, DamagedBackupException>();
    for (StoredFile file : part.files()) {
      boolean isSuspect = damagedObjects.contains(file.object()) || part.suspects(file);
      DamagedBackupException damage = isSuspect ? damage(file) : null;
      if (damage != null) damages.put(file.name(), damage);
    }
    record(damages);
  }

  private @Nullable String difference(StoredFile file, Sum found) {
    String location = objects.locate(file.location(parent));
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
