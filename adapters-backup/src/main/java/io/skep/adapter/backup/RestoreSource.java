package io.skep.adapter.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The backups as one restore reads them: without what the operator has chosen to leave out.
public final class RestoreSource implements BackupSource {
  private final StoredBackups backups;
  private final Set<String> skippedErasures;
  private final boolean skipsDamagedHistory;
  private final List<String> skippedSegments = new ArrayList<>();

  /// @param skippedErasures the names of the erasures that are not applied again
  /// @param skipsDamagedHistory whether to leave out missing and damaged history segments
  public RestoreSource(
      StoredBackups backups, Set<String> skippedErasures, boolean skipsDamagedHistory) {
    this.backups = backups;
    this.skippedErasures = skippedErasures;
    this.skipsDamagedHistory = skipsDamagedHistory;
  }

  /// What is wrong with each history segment that was left out so far.
  public List<String> skippedSegments() {
    return List.copyOf(skippedSegments);
  }

  @Override
  public List<Long> ids() throws IOException {
    return backups.ids();
  }

  @Override
  public @Nullable Backup find(long backupId) throws IOException {
    return backups.find(backupId);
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
    return backups.partition(backupId, partitionId);
  }

  @Override
  public FetchedErasures fetchErasures(Path directory) throws IOException {
    return backups.fetchErasures(directory, skippedErasures);
  }
}
