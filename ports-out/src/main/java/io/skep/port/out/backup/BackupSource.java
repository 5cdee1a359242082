package io.skep.port.out.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The backups from which a broker's data directory is restored. Calls block, and fail with an
/// [IOException] whose message says what is wrong with the store.
public interface BackupSource {
  /// See [BackupStore#ids].
  List<Long> ids() throws IOException;

  /// See [BackupStore#find].
  @Nullable Backup find(long backupId) throws IOException;

  /// The layout of the cluster that took a backup, `null` if that was as it was configured.
  @Nullable ClusterLayout layout(long backupId) throws IOException;

  /// One partition of a backup.
  ///
  /// @throws IOException if the backup does not hold the partition whole
  Partition partition(long backupId, int partitionId) throws IOException;

  /// Copies the records of all erasures, for [PendingErasures].
  ///
  /// @param directory is created only if there are any
  FetchedErasures fetchErasures(Path directory) throws IOException;

  /// The records of erasures in the store.
  ///
  /// @param times of those that were copied
  /// @param problems a message for each one that is damaged, and was not copied
  record FetchedErasures(List<Instant> times, List<String> problems) {}

  /// A partition in a backup.
  interface Partition {
    /// What the files know the partition by.
    UUID group();

    /// The term of the last log entry.
    long term();

    /// The size of all files.
    long bytes();

    /// Brings the files, and checks them.
    ///
    /// @param directory of the partition
    /// @throws IOException if one is missing or damaged; the message names it
    void fetch(Path directory) throws IOException;
  }
}
