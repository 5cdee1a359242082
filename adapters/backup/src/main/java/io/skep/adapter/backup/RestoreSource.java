package io.skep.adapter.backup;

import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The backups as one restore reads them: without what the operator has chosen to leave out.
public final class RestoreSource implements BackupSource {
  private static final String WITHOUT_LIVE_FILE =
      ". The partition's whole history is left out. It gets only the definitions and the current state of running instances again";

  /// Only the live file says which of the two a file is.
  private static final String WITHOUT_SEGMENT_OR_RUN =
      ". The history in that file is left out. It had either the instances that ended in one period, or recent items. In the second case, the partition loses the past of all running instances, and can lose recently ended instances, messages, batch operations and audit log entries";

  private final StoredBackups backups;
  private final Set<String> skippedErasures;
  private final boolean skipsDamagedHistory;
  private final boolean fetchesHistory;
  private final List<String> skippedSegments = new ArrayList<>();

  /// @param skippedErasures the names of the erasures that are not applied again
  /// @param skipsDamagedHistory whether to leave out missing and damaged files of the history
  public RestoreSource(
      StoredBackups backups, Set<String> skippedErasures, boolean skipsDamagedHistory) {
    this(backups, skippedErasures, skipsDamagedHistory, true);
  }

  /// @param fetchesHistory `false` to leave out all of the history, for a broker that keeps none
  public RestoreSource(
      StoredBackups backups,
      Set<String> skippedErasures,
      boolean skipsDamagedHistory,
      boolean fetchesHistory) {
    this.backups = backups;
    this.skippedErasures = skippedErasures;
    this.skipsDamagedHistory = skipsDamagedHistory || !fetchesHistory;
    this.fetchesHistory = fetchesHistory;
  }

  /// For each file of the history that was left out so far, what is wrong with it and what is lost.
  public List<String> skippedSegments() {
    return List.copyOf(skippedSegments);
  }

  @Override
  public void requireStore() throws IOException {
    backups.requireStore();
  }

  @Override
  public Map<Long, Set<String>> deletions() throws IOException {
    return backups.deletions();
  }

  @Override
  public List<String> clusterIds() throws IOException {
    return backups.clusterIds();
  }

  @Override
  public List<Long> ids() throws IOException {
    return backups.ids();
  }

  /// A part counts as completed if a check has found damage only in files that are left out.
  @Override
  public @Nullable Backup find(long backupId) throws IOException {
    Backup backup = backups.find(backupId);
    if (backup == null || !skipsDamagedHistory || !backup.isDamaged()) return backup;
    var parts = new ArrayList<Part>();
    for (Part part : backup.parts()) parts.add(isUsable(backupId, part) ? completed(part) : part);
    return new Backup(
        backup.id(),
        backup.partitionCount(),
        backup.createdAt(),
        parts,
        backup.isAutomatic(),
        backup.hasLog(),
        backup.cluster(),
        backup.layout(),
        backup.damage());
  }

  private boolean isUsable(long backupId, Part part) throws IOException {
    PartitionManifest manifest = backups.descriptions().part(backupId, part.partitionId());
    if (manifest == null || !manifest.isDamaged()) return false;
    // Release 0.4 does not list them. Fetching finds out.
    List<String> damaged = manifest.damagedFiles();
    return damaged == null || damaged.stream().allMatch(StoredPartition::isHistory);
  }

  private static Part completed(Part part) {
    return new Part(
        part.partitionId(),
        Progress.COMPLETED,
        "",
        part.snapshot(),
        part.position(),
        part.bytes(),
        part.newBytes(),
        part.nodeId(),
        part.version(),
        part.createdAt(),
        part.updatedAt());
  }

  @Override
  public List<ClusterNote> notes() throws IOException {
    return backups.notes();
  }

  @Override
  public @Nullable ClusterLayout layout(long backupId) throws IOException {
    return backups.layout(backupId);
  }

  @Override
  public Partition partition(long backupId, int partitionId) throws IOException {
    StoredPartition stored = backups.partition(backupId, partitionId);
    return skipsDamagedHistory ? new Skipping(stored) : stored;
  }

  @Override
  public FetchedErasures fetchErasures(Path directory) throws IOException {
    return backups.fetchErasures(directory, skippedErasures);
  }

  /// A partition without its damaged history.
  private final class Skipping implements Partition {
    private final StoredPartition stored;

    Skipping(StoredPartition stored) {
      this.stored = stored;
    }

    @Override
    public UUID group() {
      return stored.group();
    }

    @Override
    public long term() {
      return stored.term();
    }

    @Override
    public long bytes() {
      return wanted().stream().mapToLong(StoredFile::bytes).sum();
    }

    private List<StoredFile> wanted() {
      return stored.manifest().files().stream()
          .filter(file -> fetchesHistory || !StoredPartition.isHistory(file.name()))
          .toList();
    }

    /// Segments come last: they are of no use without the live file, which lists them.
    @Override
    public void fetch(Path directory) throws IOException {
      boolean hasLiveFile = true;
      Map<String, List<StoredFile>> files = stored.wholeFiles();
      if (!fetchesHistory) files.keySet().removeIf(StoredPartition::isHistory);
      for (var file : files.entrySet())
        if (!StoredPartition.isHistorySegment(file.getKey()))
          hasLiveFile &= fetch(file.getValue(), directory, WITHOUT_LIVE_FILE);
      if (!hasLiveFile) return;
      for (var file : files.entrySet())
        if (StoredPartition.isHistorySegment(file.getKey()))
          fetch(file.getValue(), directory, WITHOUT_SEGMENT_OR_RUN);
    }

    private boolean fetch(List<StoredFile> pieces, Path directory, String consequence)
        throws IOException {
      try {
        stored.fetch(pieces, directory);
        return true;
      } catch (DamagedBackupException e) {
        if (!e.isHistorySegment()) throw e;
        skippedSegments.add(e.getMessage() + consequence);
        return false;
      }
    }

    /// With the damaged files that [#fetch] leaves out.
    @Override
    public List<DamagedBackupException> damages() throws IOException {
      var damages = new ArrayList<DamagedBackupException>();
      for (StoredFile file : wanted()) {
        DamagedBackupException damage = stored.damage(file);
        if (damage != null) damages.add(damage);
      }
      return damages;
    }
  }
}
