package io.skep.adapter.backup;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.disk.Checksums;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Backups as files, each in a directory of its own with all that it needs:
///
///     ID/backup.json                     when it began, and how many partitions there are
///     ID/partition-P.json                how far a partition is, and in the end which files it has
///     ID/partition-P/sm/.., current/..   these, under their names in the partition's directory
///     ID/log/..                          what was shipped after it, see [StoredLogs]
///
/// What was in the backup before is not sent again: the store makes a second name or a copy of it.
@Singleton
public final class StoredBackups implements BackupStore, BackupSource {
  private static final Logger LOG = LoggerFactory.getLogger(StoredBackups.class);

  /// After so long without a word from the broker that stores a part, the part has failed.
  private static final Duration SILENCE = Duration.ofSeconds(60);

  /// Not every service that speaks S3 replaces a file at once: a reader may get a part of it.
  private static final int READ_ATTEMPTS = 4;

  private static final Duration READ_PAUSE = Duration.ofMillis(150);

  static final String BEGINNING = "backup.json";
  private static final Pattern ID = Pattern.compile("([1-9]\\d{0,18})/");
  private static final Pattern PART = Pattern.compile("partition-(\\d+)\\.json");

  private final BackupSettings settings;
  private final InstantSource clock;
  private final @Nullable ObjectStore objects;

  /// One part after the other, so that a backup leaves something of disk and network to the rest.
  private final Lock transfer = new ReentrantLock(true);

  @Inject
  StoredBackups(BackupSettings settings, TrustedClock clock) {
    this(settings, () -> Instant.ofEpochMilli(clock.nowMs()));
  }

  /// Uses the system clock, for a process that is no broker.
  public StoredBackups(BackupSettings settings) {
    this(settings, InstantSource.system());
  }

  @SuppressWarnings("NullAway") // The kind says which of the settings is there.
  private StoredBackups(BackupSettings settings, InstantSource clock) {
    this(
        settings,
        clock,
        switch (settings.kind()) {
          case NONE -> null;
          case FILESYSTEM -> new DirectoryStore(settings.directory());
          case S3 -> new S3Store(settings.s3());
        });
  }

  StoredBackups(BackupSettings settings, InstantSource clock, @Nullable ObjectStore objects) {
    this.settings = settings;
    this.clock = clock;
    this.objects = objects;
  }

  @Override
  public boolean isOpen() {
    return objects != null;
  }

  /// The logs that are shipped to the same store.
  public ShippedLogs logs() {
    return new StoredLogs(this::objects);
  }

  @Override
  public List<Long> ids() throws IOException {
    return objects().list("").stream()
        .map(ID::matcher)
        .filter(Matcher::matches)
        .map(id -> Long.valueOf(id.group(1)))
        .sorted()
        .toList();
  }

  private static String directory(long backupId) {
    return backupId + "/";
  }

  private static String partName(long backupId, int partitionId) {
    return directory(backupId) + "partition-" + partitionId;
  }

  @Override
  public boolean begin(
      long backupId,
      int partitionCount,
      @Nullable ClusterLayout layout,
      @Nullable ClusterIdentity cluster,
      boolean isAutomatic)
      throws IOException {
    var beginning =
        new Beginning(
            BackupJson.FORMAT,
            backupId,
            partitionCount,
            clock.instant().toString(),
            layout == null ? null : layout.toBytes(),
            isAutomatic,
            cluster);
    return objects().create(directory(backupId) + BEGINNING, BackupJson.write(beginning));
  }

  @Override
  public void write(ClusterNote note) throws IOException {
    new StoredNotes(objects()).write(note);
  }

  @Override
  public List<ClusterNote> notes() throws IOException {
    return new StoredNotes(objects()).all();
  }

  @Override
  public @Nullable ClusterLayout layout(long backupId) throws IOException {
    return layout(read(directory(backupId) + BEGINNING, Beginning.class));
  }

  private static @Nullable ClusterLayout layout(@Nullable Beginning beginning) throws IOException {
    try {
      return beginning == null || beginning.layout() == null
          ? null
          : ClusterLayout.read(beginning.layout());
    } catch (CorruptStateException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  // ---- storing

  @Override
  public boolean store(long backupId, int partitionId, long base, long position, Source source)
      throws IOException {
    if (!isBegunFor(backupId, partitionId, base)) return false;
    var begun =
        new PartitionManifest(
            partitionId, position, settings.nodeId(), settings.version(), clock.instant());
    try {
      PartitionManifest stored = storeFiles(backupId, begun, source);
      if (objects().read(directory(backupId) + BEGINNING) == null)
        throw new IOException("The backup was deleted while it was in progress");
      write(backupId, stored);
      return true;
    } catch (IOException | RuntimeException e) {
      fail(backupId, begun, e);
      throw e;
    }
  }

  private boolean isBegunFor(long backupId, int partitionId, long base) throws IOException {
    Beginning beginning = read(directory(backupId) + BEGINNING, Beginning.class);
    if (beginning == null || partitionId > beginning.partitionCount()) return false;
    ClusterLayout layout = layout(beginning);
    return layout == null || requireNonNull(layout.partition(partitionId)).base() == base;
  }

  private PartitionManifest storeFiles(long backupId, PartitionManifest begun, Source source)
      throws IOException {
    try (var _ = new Heartbeat(() -> write(backupId, begun.going(clock.instant())));
        PartitionCopy copy = source.copy()) {
      return transfer(backupId, begun, copy);
    }
  }

  private void write(long backupId, PartitionManifest part) throws IOException {
    objects().write(partName(backupId, part.partitionId()) + ".json", BackupJson.write(part));
  }

  /// Somebody should see in the store what has become of the part.
  private void fail(long backupId, PartitionManifest part, Exception failure) {
    try {
      if (objects().read(directory(backupId) + BEGINNING) == null) {
        objects().delete(directory(backupId));
        return;
      }
      String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
      writeFailed(backupId, part.failed(reason, clock.instant()));
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  /// The store may be full: what the part has taken of it makes room for the reason.
  private void writeFailed(long backupId, PartitionManifest failed) throws IOException {
    String name = partName(backupId, failed.partitionId());
    try {
      objects().delete(name + "/");
    } catch (IOException e) {
      LOG.warn("Expected to delete the files of a failed backup, but: {}", e.getMessage());
    }
    try {
      write(backupId, failed);
    } catch (IOException _) {
      objects().delete(name + ".json");
      write(backupId, failed);
    }
  }

  private PartitionManifest transfer(long backupId, PartitionManifest begun, PartitionCopy copy)
      throws IOException {
    transfer.lock();
    try {
      int partitionId = begun.partitionId();
      Earlier earlier = earlier(backupId, partitionId);
      String directory = partName(backupId, partitionId) + "/";
      var files = new ArrayList<StoredFile>();
      for (CopiedFile file : copy.files()) {
        StoredFile described = described(file);
        String name = directory + file.name();
        boolean isThere = earlier.has(described) && copy(earlier.name(described), name);
        if (!isThere) {
          check(file);
          upload(file, name);
        }
        files.add(described.asNew(!isThere));
      }
      return begun.completed(copy.snapshot(), copy.group(), copy.term(), files, clock.instant());
    } finally {
      transfer.unlock();
    }
  }

  /// A copy only saves an upload. The store may refuse it for good, as for an archived source.
  ///
  /// @return whether the file is there now
  private boolean copy(String from, String to) {
    try {
      return objects().copy(from, to);
    } catch (IOException e) {
      LOG.warn(
          "Expected the backup store to copy a file, but: {}. Uploading the file instead",
          e.getMessage());
      return false;
    }
  }

  private void upload(CopiedFile file, String name) throws IOException {
    try {
      objects().upload(file.path(), name);
    } catch (IOException e) {
      throw new IOException(
          "Expected the backup store to accept %s, but: %s"
              .formatted(objects().locate(name), e.getMessage()),
          e);
    }
  }

  /// Otherwise a damaged file would be noticed when it is needed.
  private static void check(CopiedFile file) throws IOException {
    if (Checksums.of(file.path(), file.summed()) != file.checksum())
      throw new DamagedFileException(file.name());
  }

  private static StoredFile described(CopiedFile file) {
    String sum = HexFormat.of().toHexDigits(file.checksum());
    return new StoredFile(file.name(), file.bytes(), file.summed(), sum, true);
  }

  /// A partition's part of an earlier backup.
  private record Earlier(String directory, Map<String, StoredFile> files) {
    boolean has(StoredFile file) {
      StoredFile there = files.get(file.name());
      return there != null && there.hasContentOf(file);
    }

    String name(StoredFile file) {
      return directory + file.name();
    }
  }

  private Earlier earlier(long backupId, int partitionId) throws IOException {
    for (long id : ids().reversed()) {
      if (id >= backupId) continue;
      PartitionManifest part;
      try {
        part = part(id, partitionId);
      } catch (IOException e) {
        LOG.warn("Expected to read backup {}, but: {}. Uploading all files", id, e.getMessage());
        break;
      }
      // Those before it may share the damaged file.
      if (part != null && part.isDamaged()) break;
      if (part == null || part.state() != Progress.COMPLETED) continue;
      return new Earlier(
          partName(id, partitionId) + "/",
          part.files().stream().collect(Collectors.toMap(StoredFile::name, file -> file)));
    }
    return new Earlier("", Map.of());
  }

  private ObjectStore objects() {
    return requireNonNull(objects, "Expected a backup store, but none is configured");
  }

  private @Nullable PartitionManifest part(long backupId, int partitionId) throws IOException {
    return read(partName(backupId, partitionId) + ".json", PartitionManifest.class);
  }

  private <T> @Nullable T read(String name, Class<T> type) throws IOException {
    for (int attempt = 1; ; attempt++) {
      byte[] content = objects().read(name);
      try {
        return content == null ? null : BackupJson.read(content, type, objects().locate(name));
      } catch (IOException e) {
        if (attempt == READ_ATTEMPTS) throw e;
        LockSupport.parkNanos(READ_PAUSE.toNanos());
      }
    }
  }

  // ---- looking

  @Override
  public @Nullable Backup find(long backupId) throws IOException {
    List<String> names = objects().list(directory(backupId));
    if (names.isEmpty()) return null;
    Beginning beginning = read(directory(backupId) + BEGINNING, Beginning.class);
    var parts = new ArrayList<Part>();
    for (String name : names) {
      Matcher part = PART.matcher(name);
      if (!part.matches()) continue;
      int partitionId = Integer.parseInt(part.group(1));
      // Former versions have stored partitions that were added after the backup.
      if (beginning != null && partitionId > beginning.partitionCount()) continue;
      PartitionManifest file = part(backupId, partitionId);
      if (file != null) parts.add(describe(file));
    }
    parts.sort((a, b) -> Integer.compare(a.partitionId(), b.partitionId()));
    boolean hasLog = names.contains(StoredLogs.DIRECTORY);
    ClusterLayout layout = layout(beginning);
    return beginning == null
        ? new Backup(backupId, 0, Instant.EPOCH, parts, false, hasLog, null, 0, "", false)
        : new Backup(
            backupId,
            beginning.partitionCount(),
            Instant.parse(beginning.createdAt()),
            parts,
            beginning.automatic(),
            hasLog,
            beginning.cluster(),
            layout == null ? 0 : layout.founding().backupId(),
            "",
            false);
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

  // ---- checking

  @Override
  public void check(long backupId) throws IOException {
    Backup backup = find(backupId);
    if (backup == null) return;
    for (Part each : backup.parts()) {
      PartitionManifest part = part(backupId, each.partitionId());
      if (part != null && (part.state() == Progress.COMPLETED || part.isDamaged()))
        check(backupId, part);
    }
  }

  private void check(long backupId, PartitionManifest part) throws IOException {
    String parent = partName(backupId, part.partitionId()) + "/";
    String damage = new StoredPartition(objects(), parent, part).damage();
    if (Objects.equals(damage, part.failureReason())) return;
    // It was deleted while it was read.
    if (objects().read(directory(backupId) + BEGINNING) == null) return;
    Instant now = clock.instant();
    write(backupId, damage == null ? part.mended(now) : part.failed(damage, now));
  }

  // ---- deleting

  /// Begins with what makes the backup one, so that nobody restores half of it.
  @Override
  public void delete(long backupId) throws IOException {
    String directory = directory(backupId);
    for (String name : objects().list(directory))
      if (name.endsWith(".json")) objects().delete(directory + name);
    objects().delete(directory);
  }

  @Override
  public StoredPartition partition(long backupId, int partitionId) throws IOException {
    PartitionManifest part = part(backupId, partitionId);
    String name = partName(backupId, partitionId);
    if (part != null && part.state() == Progress.COMPLETED)
      return new StoredPartition(objects(), name + "/", part);
    throw new IOException(
        "Expected partition %d to be complete in %s, but it is not"
            .formatted(partitionId, objects().locate(directory(backupId))));
  }

  @Override
  public void recordErasure(ErasureRecord erasure, String clusterId) throws IOException {
    new StoredErasures(objects()).write(erasure, clusterId, clock.instant());
  }

  @Override
  public FetchedErasures fetchErasures(Path directory) throws IOException {
    return fetchErasures(directory, Set.of());
  }

  /// Lists the records of erasures.
  public FetchedErasures erasures() throws IOException {
    return fetchErasures(null, Set.of());
  }

  FetchedErasures fetchErasures(@Nullable Path directory, Set<String> skipped) throws IOException {
    return new StoredErasures(objects()).fetch(directory, skipped);
  }
}
