package io.skep.port.out.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The storage for backups, outside of the cluster. Each call takes as long as it takes, and fails
/// with an [IOException] whose message says what is wrong with the store.
public interface BackupStore {

  /// Whether there is one. If not, nothing else may be called.
  boolean isOpen();

  /// The ids of all backups, also of those that failed, lowest first.
  List<Long> ids() throws IOException;

  /// Notes that a backup is about to be taken. To repeat it changes nothing.
  ///
  /// @param layout of the cluster, `null` if it is as it is configured
  void begin(long backupId, int partitionCount, @Nullable ClusterLayout layout) throws IOException;

  /// The same for a backup that the cluster takes without a request.
  default void beginAutomatic(long backupId, int partitionCount, @Nullable ClusterLayout layout)
      throws IOException {
    begin(backupId, partitionCount, layout);
  }

  /// The layout with which a backup was begun; `null` if the cluster was as it was configured, or
  /// if there is no such backup.
  @Nullable ClusterLayout layout(long backupId) throws IOException;

  /// Stores a partition's part of a backup. What it comes to can be seen by [#find], also if this
  /// fails.
  ///
  /// @param base tells the partition from former ones with its id, see
  ///   [io.skep.domain.cluster.layout.PartitionLayout#base]
  /// @param position of the last record that is in it
  /// @return `false`, with nothing written, if there is no such backup or it was not begun for this
  ///   partition: one that is added later is told of the last backup, too
  /// @throws DamagedFileException if a file that the store lacks does not match its checksum
  boolean store(long backupId, int partitionId, long base, long position, Source source)
      throws IOException;

  /// Reads all files of a backup and compares their lengths and checksums with what was stored.
  /// From then on a part with a missing or damaged file has failed, until a check finds it whole
  /// again.
  void check(long backupId) throws IOException;

  /// What there is of a backup, `null` if there is nothing.
  @Nullable Backup find(long backupId) throws IOException;

  /// Deletes a backup, or what there is of it.
  void delete(long backupId) throws IOException;

  /// Stores the record of an erasure, see [BackupSource#fetchErasures].
  void recordErasure(ErasureRecord erasure) throws IOException;

  /// Takes the copy that is to be stored.
  @FunctionalInterface
  interface Source {
    PartitionCopy copy() throws IOException;
  }

  /// A backup as the store has it.
  ///
  /// @param partitionCount 0 if the backup's beginning is gone, as after a deletion that was
  ///   interrupted
  /// @param parts by partition, without those that have not been begun
  /// @param isAutomatic whether the cluster took it without a request
  /// @param hasLog whether it holds a shipped log, see [ShippedLogs]
  record Backup(
      long id,
      int partitionCount,
      Instant createdAt,
      List<Part> parts,
      boolean isAutomatic,
      boolean hasLog) {
    /// One that was requested, without a shipped log.
    public Backup(long id, int partitionCount, Instant createdAt, List<Part> parts) {
      this(id, partitionCount, createdAt, parts, false, false);
    }

    /// Whether it can be restored.
    public boolean isComplete() {
      return partitionCount > 0
          && parts.size() == partitionCount
          && parts.stream().allMatch(part -> part.progress() == Progress.COMPLETED);
    }
  }

  /// How far a part is.
  enum Progress {
    IN_PROGRESS,
    COMPLETED,
    FAILED
  }

  /// A partition's part of a backup.
  ///
  /// @param failure why it failed, empty if it did not
  /// @param snapshot the name of the snapshot in it, empty if there is none
  /// @param position of the last record in it
  /// @param bytes of all its files
  /// @param newBytes of those that were not in the backup before
  /// @param nodeId of the broker that stored it
  /// @param version of that broker's program
  record Part(
      int partitionId,
      Progress progress,
      String failure,
      String snapshot,
      long position,
      long bytes,
      long newBytes,
      int nodeId,
      String version,
      Instant createdAt,
      Instant updatedAt) {}
}
