package io.skep.adapter.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The JSON files that describe backups, and what they say about a backup.
record Descriptions(ObjectStore objects, InstantSource clock) {
  static final String BEGINNING = "backup.json";

  /// After so long without a word from the broker that stores a part, the part has failed.
  private static final Duration SILENCE = Duration.ofSeconds(60);

  /// See [ObjectStore#replacesAtOnce].
  private static final int READ_ATTEMPTS = 4;

  private static final Duration READ_PAUSE = Duration.ofMillis(150);

  private static final Pattern ID = Pattern.compile("([1-9]\\d{0,18})/");
  private static final Pattern PART = Pattern.compile("partition-(\\d{1,9})(?:\\.json|/)");

  static String directory(long backupId) {
    return backupId + "/";
  }

  /// Where the files of a part are.
  static String directory(long backupId, int partitionId) {
    return directory(backupId) + "partition-" + partitionId + "/";
  }

  static String manifestName(long backupId, int partitionId) {
    return directory(backupId) + "partition-" + partitionId + ".json";
  }

  List<Long> ids() throws IOException {
    return objects.list("").stream()
        .map(ID::matcher)
        .filter(Matcher::matches)
        .map(id -> Long.parseUnsignedLong(id.group(1)))
        .filter(id -> id > 0)
        .sorted()
        .toList();
  }

  /// Returns `null` if the file is missing.
  ///
  /// @throws DamagedBackupException if it is unreadable
  @Nullable Beginning beginning(long backupId) throws IOException {
    return read(directory(backupId) + BEGINNING, Beginning.class, Descriptions::validate);
  }

  /// Whether a backup is neither deleted nor replaced by another with its ID.
  boolean stillHas(long backupId, Beginning seen) throws IOException {
    return seen.isSameAs(beginning(backupId));
  }

  /// Like [#beginning].
  @Nullable PartitionManifest part(long backupId, int partitionId) throws IOException {
    return read(
        manifestName(backupId, partitionId),
        PartitionManifest.class,
        part -> validate(part, partitionId));
  }

  void write(long backupId, PartitionManifest part) throws IOException {
    objects.write(manifestName(backupId, part.partitionId()), BackupJson.write(part));
  }

  /// The files of release 0.4 and older have no checksum.
  private static void validate(Beginning beginning) {
    var _ = Instant.parse(requireNonNull(beginning.createdAt(), "it has no time"));
    var _ = beginning.readLayout();
    if (beginning.partitionCount() < 1) throw new IllegalArgumentException("it has no partitions");
  }

  private static void validate(PartitionManifest part, int partitionId) {
    if (part.partitionId() != partitionId)
      throw new IllegalArgumentException("it is of partition " + part.partitionId());
    var _ = Instant.parse(requireNonNull(part.createdAt(), "it has no time"));
    var _ = Instant.parse(requireNonNull(part.lastUpdatedAt(), "it has no time"));
    if (part.state() == null
        || part.brokerVersion() == null
        || part.files() == null
        || part.files().stream()
            .anyMatch(it -> it == null || it.name() == null || it.crc32c() == null)
        || (part.state() == Progress.COMPLETED && part.group() == null))
      throw new IllegalArgumentException("a field is missing");
    for (StoredFile file : part.files()) {
      var _ = requireNonNull(file.wholeName(), "a piece names no file");
      var _ = requireNonNull(file.identity(), "a piece has no hash");
      String object = file.object();
      if (object != null && !SharedFiles.isObjectOf(partitionId, object))
        throw new IllegalArgumentException("'%s' is no shared file".formatted(object));
    }
  }

  private <T> @Nullable T read(String name, Class<T> type, Consumer<T> validation)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      byte[] content = objects.read(name);
      if (content == null) return null;
      try {
        return parse(content, type, validation, objects.locate(name));
      } catch (DamagedBackupException e) {
        if (attempt == READ_ATTEMPTS) throw e;
        if (!objects.replacesAtOnce()) LockSupport.parkNanos(READ_PAUSE.toNanos());
      }
    }
  }

  private static <T> T parse(byte[] content, Class<T> type, Consumer<T> validation, String location)
      throws DamagedBackupException {
    T file = BackupJson.read(content, type, location);
    try {
      validation.accept(file);
      return file;
    } catch (RuntimeException e) {
      throw BackupJson.damaged(location, requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  @Nullable Backup find(long backupId) throws IOException {
    List<String> names = objects.list(directory(backupId));
    if (names.isEmpty()) return null;
    var damages = new ArrayList<String>();
    Beginning beginning = null;
    try {
      beginning = beginning(backupId);
      if (beginning == null) damages.add(missing(directory(backupId) + BEGINNING));
    } catch (DamagedBackupException e) {
      damages.add(e.getMessage());
    }
    var manifests = new ArrayList<PartitionManifest>();
    for (int partitionId : partitionIds(names)) {
      // Former versions have stored partitions that were added after the backup.
      if (beginning != null && partitionId > beginning.partitionCount()) continue;
      try {
        PartitionManifest part = part(backupId, partitionId);
        if (part == null) damages.add(missing(manifestName(backupId, partitionId)));
        else manifests.add(part);
      } catch (DamagedBackupException e) {
        damages.add(e.getMessage());
      }
    }
    // It was deleted while it was read.
    if (!damages.isEmpty() && objects.isEmpty(directory(backupId))) return null;
    List<Part> parts = manifests.stream().map(this::describe).toList();
    boolean hasLog = names.contains(StoredLogs.DIRECTORY);
    String damage = String.join("; ", damages);
    if (beginning == null) {
      Instant first =
          parts.stream().map(Part::createdAt).min(Instant::compareTo).orElse(Instant.EPOCH);
      return new Backup(backupId, 0, first, parts, false, hasLog, cluster(manifests), null, damage);
    }
    return new Backup(
        backupId,
        beginning.partitionCount(),
        Instant.parse(beginning.createdAt()),
        parts,
        beginning.automatic(),
        hasLog,
        beginning.cluster(),
        beginning.readLayout(),
        damage);
  }

  /// Of the partitions that have a manifest or a directory.
  private static SortedSet<Integer> partitionIds(List<String> names) {
    var ids = new TreeSet<Integer>();
    for (String name : names) {
      Matcher part = PART.matcher(name);
      if (part.matches()) ids.add(Integer.valueOf(part.group(1)));
    }
    return ids;
  }

  private static @Nullable ClusterIdentity cluster(List<PartitionManifest> manifests) {
    for (PartitionManifest each : manifests) if (each.cluster() != null) return each.cluster();
    return null;
  }

  String missing(String name) {
    return "Expected %s, which belongs to the backup, but it is not there"
        .formatted(objects.locate(name));
  }

  private Part describe(PartitionManifest file) {
    Instant updated = Instant.parse(file.lastUpdatedAt());
    boolean isLost =
        file.state() == Progress.IN_PROGRESS && updated.plus(SILENCE).isBefore(clock.instant());
    String failure = file.failureReason() == null ? "" : file.failureReason();
    if (isLost)
      failure =
          "Broker %d stopped while it was backing up the partition, or the store has received nothing from it since %s: see the broker's log"
              .formatted(file.brokerId(), updated);
    return new Part(
        file.partitionId(),
        isLost ? Progress.FAILED : file.state(),
        failure,
        file.snapshotId() == null ? "" : file.snapshotId(),
        file.checkpointPosition(),
        file.files().stream().mapToLong(StoredFile::bytes).sum(),
        file.files().stream().filter(StoredFile::isNew).mapToLong(StoredFile::bytes).sum(),
        file.brokerId(),
        file.brokerVersion(),
        Instant.parse(file.createdAt()),
        updated);
  }
}
