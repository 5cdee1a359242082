package io.skep.adapter.backup;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ClusterLeases;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Backups as files, each in a directory of its own:
///
///     ID/backup.json                     when it began, and how many partitions there are
///     ID/partition-P.json                how far a partition is, and in the end which files it has
///     ID/partition-P/sm/.., current/..   these, under their names in the partition's directory
///     ID/log/..                          what was shipped after it, see [StoredLogs]
///     clusters/, deleted/, erasures/     see [StoredNotes], [StoredDeletions], [StoredErasures]
///
/// What was in the backup before is not sent again: a directory gives it a second name, and in a
/// bucket both backups refer to one of the [SharedFiles].
public final class StoredBackups implements BackupStore, BackupSource {
  private final BackupSettings settings;
  private final InstantSource clock;
  private final @Nullable ObjectStore objects;

  /// Whether a new backup keeps its files among the [SharedFiles]. A directory has hard links
  /// instead.
  private final boolean sharesFiles;

  /// One part after the other, so that a backup leaves something of disk and network to the rest.
  private final Lock transfer = new ReentrantLock(true);

  StoredBackups(BackupSettings settings, TrustedClock clock) {
    this(
        settings,
        () -> Instant.ofEpochMilli(clock.nowMs()),
        open(settings),
        settings.s3() != null && settings.s3().sharesFiles());
  }

  /// Uses the system clock, for a process that is no broker.
  public StoredBackups(BackupSettings settings) {
    this(settings, InstantSource.system(), open(settings));
  }

  @SuppressWarnings("NullAway") // The kind says which of the settings is there.
  private static @Nullable ObjectStore open(BackupSettings settings) {
    return switch (settings.kind()) {
      case NONE -> null;
      case FILESYSTEM -> new DirectoryStore(settings.directory());
      case S3 -> new S3Store(settings.s3());
    };
  }

  StoredBackups(BackupSettings settings, InstantSource clock, @Nullable ObjectStore objects) {
    this(settings, clock, objects, false);
  }

  StoredBackups(
      BackupSettings settings,
      InstantSource clock,
      @Nullable ObjectStore objects,
      boolean sharesFiles) {
    this.sharesFiles = sharesFiles;
    this.settings = settings;
    this.clock = clock;
    this.objects = objects == null ? null : new ConfirmingStore(objects);
  }

  @Override
  public boolean isOpen() {
    return objects != null;
  }

  /// The logs that are shipped to the same store.
  public ShippedLogs logs() {
    return new StoredLogs(this::descriptions);
  }

  /// The leases in the same store.
  public ClusterLeases leases() {
    return new StoredLeases(this::objects);
  }

  /// The background checks of the same store.
  public BackupFileChecks fileChecks() {
    return new StoredFileChecks(this::descriptions);
  }

  private ObjectStore objects() {
    return requireNonNull(objects, "Expected a backup store, but none is configured");
  }

  Descriptions descriptions() {
    return new Descriptions(objects(), clock);
  }

  @Override
  public void requireStore() throws IOException {
    objects().require();
  }

  @Override
  public List<Long> ids() throws IOException {
    return descriptions().ids();
  }

  @Override
  public @Nullable Backup find(long backupId) throws IOException {
    return descriptions().find(backupId);
  }

  @Override
  public @Nullable ClusterLayout layout(long backupId) throws IOException {
    Beginning beginning = descriptions().beginning(backupId);
    return beginning == null ? null : beginning.readLayout();
  }

  @Override
  public boolean begin(
      long backupId,
      int partitionCount,
      @Nullable ClusterLayout layout,
      @Nullable ClusterIdentity cluster,
      boolean isAutomatic)
      throws IOException {
    String directory = Descriptions.directory(backupId);
    if (!objects().list(directory).isEmpty()) return false;
    String clusterId = cluster == null ? "" : cluster.id();
    Set<String> deletedFrom = deletions().getOrDefault(backupId, Set.of());
    if (isAutomatic && !Set.of(clusterId).containsAll(deletedFrom)) return false;
    // First, so that the new backup never counts as deleted. Another cluster's record stays, or its
    // backup would count as lost. But any record would apply to a backup that names no cluster.
    for (String owner : deletedFrom)
      if (cluster == null || owner.equals(clusterId)) forgetDeletion(backupId, owner);
    var beginning =
        new Beginning(
            BackupJson.FORMAT,
            backupId,
            partitionCount,
            clock.instant().toString(),
            layout == null ? null : layout.toBytes(),
            isAutomatic,
            cluster,
            UUID.randomUUID().toString());
    return objects().create(directory + Descriptions.BEGINNING, BackupJson.write(beginning));
  }

  @Override
  public boolean store(long backupId, int partitionId, long base, long position, Source source)
      throws IOException {
    Beginning beginning = descriptions().beginning(backupId);
    if (beginning == null || partitionId > beginning.partitionCount()) return false;
    ClusterLayout layout = beginning.readLayout();
    if (layout != null && requireNonNull(layout.partition(partitionId)).base() != base)
      return false;
    PartitionManifest stored = descriptions().part(backupId, partitionId);
    if (stored != null && stored.wasCompleted()) return stored.checkpointPosition() == position;
    var begun =
        new PartitionManifest(
            partitionId,
            position,
            settings.nodeId(),
            settings.version(),
            beginning.cluster(),
            clock.instant());
    new PartUpload(descriptions(), backupId, beginning, begun, sharesFiles).run(source, transfer);
    return true;
  }

  @Override
  public void check(long backupId) throws IOException {
    Backup backup = find(backupId);
    if (backup == null) return;
    for (Part each : backup.parts()) {
      PartitionManifest part = descriptions().part(backupId, each.partitionId());
      if (part == null || !part.wasCompleted()) continue;
      var stored = new StoredPartition(descriptions(), backupId, part);
      var damages = stored.damagesByName();
      stored.record(damages);
      stored.recordInOtherBackups(damages);
    }
  }

  @Override
  public void delete(long backupId, String clusterId) throws IOException {
    new StoredDeletions(objects()).delete(backupId, clusterId);
  }

  @Override
  public void deleteUnusedFiles() throws IOException {
    new SharedFiles(objects()).collect();
  }

  @Override
  public Map<Long, Set<String>> deletions() throws IOException {
    return new StoredDeletions(objects()).all();
  }

  @Override
  public void forgetDeletion(long backupId, String clusterId) throws IOException {
    new StoredDeletions(objects()).forget(backupId, clusterId);
  }

  /// Also one that a check has found damaged: fetching it verifies every file.
  @Override
  public StoredPartition partition(long backupId, int partitionId) throws IOException {
    PartitionManifest part = descriptions().part(backupId, partitionId);
    if (part != null && part.wasCompleted())
      return new StoredPartition(descriptions(), backupId, part);
    throw new IOException(
        "Expected partition %d to be complete in %s, but it is not"
            .formatted(partitionId, objects().locate(Descriptions.directory(backupId))));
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
  public List<String> clusterIds() throws IOException {
    return new StoredNotes(objects()).clusterIds();
  }

  @Override
  public void recordErasure(ErasureRecord erasure, String clusterId) throws IOException {
    new StoredErasures(objects()).write(erasure, clusterId, clock.instant());
  }

  /// Records that a restore has left out an erasure, see [Erasure#skippedByRestoresOf].
  public void recordSkip(String erasureName, long restoredFromBackupId) throws IOException {
    new StoredErasures(objects()).recordSkip(erasureName, restoredFromBackupId);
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
