package io.skep.port.out.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The backups from which a broker's data directory is restored. Calls block, and fail with an
/// [IOException] whose message says what is wrong with the store.
public interface BackupSource extends BackupListing {

  /// Returns the layout of the cluster that took a backup; `null` if it had the configured layout.
  @Nullable ClusterLayout layout(long backupId) throws IOException;

  /// Returns one partition of a backup.
  ///
  /// @throws IOException if the backup does not contain the complete partition
  Partition partition(long backupId, int partitionId) throws IOException;

  /// Copies the records of all erasures, for [PendingErasures].
  ///
  /// @param directory is created only if there are any
  FetchedErasures fetchErasures(Path directory) throws IOException;

  /// The records of erasures in the store.
  ///
  /// @param records those that are readable, oldest first
  /// @param problems a message for each one that is damaged, and was not copied
  record FetchedErasures(List<Erasure> records, List<String> problems) {}

  /// The record of one erasure.
  ///
  /// @param name by which a restore can skip it
  /// @param clusterId of the cluster that ran the erasure, empty if the record does not say
  /// @param instances how many process instances it has erased
  /// @param skippedByRestoresOf the IDs of the backups that were restored without it
  record Erasure(
      String name, Instant time, String clusterId, int instances, Set<Long> skippedByRestoresOf) {}

  /// A partition in a backup.
  interface Partition {
    /// The group ID that identifies the partition in its files.
    UUID group();

    /// The term of the last log entry.
    long term();

    /// The size of all files.
    long bytes();

    /// Downloads and verifies the files.
    ///
    /// @param directory of the partition
    /// @throws DamagedBackupException if a file is missing or damaged
    void fetch(Path directory) throws IOException;

    /// Reads all files without keeping them, and returns those that are missing or damaged.
    List<DamagedBackupException> damages() throws IOException;
  }
}
