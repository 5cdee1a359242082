package io.skep.adapter.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.BackupStore.Progress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The manifest of one partition in a backup: `partition-ID.json`. Once its state is COMPLETED all
/// files are there.
///
/// @param snapshotId empty if the log in the backup is whole
/// @param group under which the files know the partition
/// @param term of the last log entry
/// @param cluster as in `backup.json`, in case that is damaged
/// @param damagedFiles the names of those that a check has found missing or damaged
/// @param upload the one that stored the files, if they are [SharedFiles]
@JsonInclude(JsonInclude.Include.NON_NULL)
record PartitionManifest(
    int format,
    int partitionId,
    Progress state,
    @Nullable String failureReason,
    @Nullable String snapshotId,
    long checkpointPosition,
    int brokerId,
    String brokerVersion,
    String createdAt,
    String lastUpdatedAt,
    @Nullable String group,
    long term,
    List<StoredFile> files,
    @Nullable ClusterIdentity cluster,
    @Nullable List<String> damagedFiles,
    @Nullable String upload) {

  /// The format of a manifest with [SharedFiles], which release 0.5 and older refuse.
  static final int SHARING_FORMAT = 2;

  /// A part of a file. The manifest has the pieces of a file in their order.
  ///
  /// @param file the name of the whole file
  /// @param sha256 in hexadecimal digits. A CRC would confuse two of the many pieces too often
  record Piece(String file, String sha256) {}

  /// A file under its name in the partition's directory.
  ///
  /// @param checksummedBytes how many bytes the checksum covers, from the first on
  /// @param crc32c in hexadecimal digits
  /// @param isNew whether it was not in the backup before
  /// @param stamp the [ObjectStore.Stamp#version] that it had when it was known to be intact
  /// @param object its full name among the [SharedFiles]; `null` if it is in the part's directory
  /// @param piece `null` for a whole file
  record StoredFile(
      String name,
      long bytes,
      long checksummedBytes,
      String crc32c,
      boolean isNew,
      @Nullable String stamp,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String object,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Piece piece) {

    StoredFile asNew(boolean isNew) {
      return new StoredFile(name, bytes, checksummedBytes, crc32c, isNew, stamp, object, piece);
    }

    StoredFile stamped(@Nullable Stamp now) {
      String version = now == null ? null : now.version();
      return new StoredFile(name, bytes, checksummedBytes, crc32c, isNew, version, object, piece);
    }

    StoredFile sharedAs(@Nullable String object) {
      return new StoredFile(name, bytes, checksummedBytes, crc32c, isNew, stamp, object, piece);
    }

    /// Its name in the store.
    ///
    /// @param directory of its part
    String location(String directory) {
      return object == null ? directory + name : object;
    }

    /// The name of the file that it is restored to.
    String wholeName() {
      return piece == null ? name : piece.file();
    }

    /// By which a later backup finds it. A log file changes its name when it is closed.
    String identity() {
      return piece == null ? name : piece.sha256();
    }

    /// Whether the store says that nothing has written to it.
    boolean isUnchanged(@Nullable Stamp now) {
      return now != null && !now.version().isEmpty() && now.version().equals(stamp);
    }

    /// Whether the store says that something has written to it.
    boolean isChanged(Stamp now) {
      return stamp != null && !stamp.equals(now.version());
    }

    /// Whether there is the same in both, wherever they come from.
    boolean hasContentOf(StoredFile other) {
      return bytes == other.bytes
          && checksummedBytes == other.checksummedBytes
          && crc32c.equals(other.crc32c);
    }
  }

  PartitionManifest(
      int partitionId,
      long checkpointPosition,
      int brokerId,
      String brokerVersion,
      @Nullable ClusterIdentity cluster,
      Instant now) {
    this(
        BackupJson.FORMAT,
        partitionId,
        Progress.IN_PROGRESS,
        null,
        null,
        checkpointPosition,
        brokerId,
        brokerVersion,
        now.toString(),
        now.toString(),
        null,
        0,
        List.of(),
        cluster,
        null,
        null);
  }

  private PartitionManifest with(
      Progress state, @Nullable String failure, @Nullable List<String> damaged, Instant now) {
    return new PartitionManifest(
        format,
        partitionId,
        state,
        failure,
        snapshotId,
        checkpointPosition,
        brokerId,
        brokerVersion,
        createdAt,
        now.toString(),
        group,
        term,
        files,
        cluster,
        damaged,
        upload);
  }

  PartitionManifest going(Instant now) {
    return with(state, null, null, now);
  }

  PartitionManifest failed(String reason, Instant now) {
    return with(Progress.FAILED, reason, null, now);
  }

  PartitionManifest damaged(String reason, List<String> names, Instant now) {
    return with(Progress.FAILED, reason, List.copyOf(names), now);
  }

  /// Whether a check has found a file missing or damaged. Release 0.4 does not say which.
  boolean suspects(StoredFile file) {
    return isDamaged() && (damagedFiles == null || damagedFiles.contains(file.name()));
  }

  /// Whether all files were stored, whatever has become of them.
  boolean wasCompleted() {
    return state == Progress.COMPLETED || isDamaged();
  }

  /// Whether it was complete, and a check has found a file missing or damaged.
  @JsonIgnore
  boolean isDamaged() {
    return state == Progress.FAILED && !files.isEmpty();
  }

  PartitionManifest repaired(Instant now) {
    return with(Progress.COMPLETED, null, null, now);
  }

  PartitionManifest completed(
      String snapshot,
      String group,
      long term,
      List<StoredFile> files,
      @Nullable String upload,
      Instant now) {
    return new PartitionManifest(
        upload == null ? format : SHARING_FORMAT,
        partitionId,
        Progress.COMPLETED,
        null,
        snapshot,
        checkpointPosition,
        brokerId,
        brokerVersion,
        createdAt,
        now.toString(),
        group,
        term,
        List.copyOf(files),
        cluster,
        null,
        upload);
  }
}
