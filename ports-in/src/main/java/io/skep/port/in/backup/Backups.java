package io.skep.port.in.backup;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.port.out.backup.BackupStore.Part;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Backups of all partitions, taken while they work. Each call fails with a [BackupException].
public interface Backups {

  /// Whether this process has a store. A broker without one fails all calls; a gateway hands them
  /// on.
  boolean isOpen();

  /// When the last backup was begun that can be restored, epoch milliseconds; 0 if there is none.
  CompletionStage<Long> lastCompletedMs();

  /// Has a backup taken of what is acknowledged by now, or more.
  ///
  /// @param backupId 1 or more, and higher than that of any earlier backup of this cluster, and not
  ///   in the store
  /// @return done once it has begun for certain; [#find] says how far it is
  CompletionStage<Void> take(long backupId);

  /// Begins a backup that the cluster needs and no operator has requested. Fails with
  /// [Reason#ID_TAKEN] if another one of this cluster is in progress.
  ///
  /// @param lowestId the backup gets this ID, or the next free one
  /// @return its ID
  default CompletionStage<Long> takeAutomatic(long lowestId) {
    return take(lowestId).thenApply(_ -> lowestId);
  }

  /// Like [#take], with the time in seconds since 1970 as the id, or the next free id.
  ///
  /// @return the id
  CompletionStage<Long> takeNext();

  /// The newest backups of each partition, and the times to which the cluster can be restored.
  CompletionStage<BackupState> state();

  /// Lowest id first.
  CompletionStage<List<BackupReport>> all();

  CompletionStage<BackupReport> find(long backupId);

  /// Reads all files of a backup and compares their lengths and checksums with what was stored.
  ///
  /// @return what has become of the backup: it has failed if a file is missing or damaged
  CompletionStage<BackupReport> check(long backupId);

  /// Also of one that has failed, or is being taken.
  CompletionStage<Void> delete(long backupId);

  /// Writes the record of an erasure to the store, so that a restore can apply it again.
  CompletionStage<Void> recordErasure(ErasureRecord erasure);

  /// What has become of a backup, or of a partition in it.
  enum State {
    /// It can be restored.
    COMPLETED,
    FAILED,
    /// Parts are missing, and nobody is about to store them.
    INCOMPLETE,
    IN_PROGRESS,
    /// Only of a partition: nothing is there of it.
    DOES_NOT_EXIST
  }

  /// The state of a backup on all partitions.
  ///
  /// @param failure why it failed, empty if it did not
  /// @param partitions all there are, by their ids
  /// @param clusterId of the cluster that took it, empty if that is not known
  /// @param isForeign whether that is another cluster than this one
  record BackupReport(
      long id,
      State state,
      String failure,
      List<PartitionReport> partitions,
      String clusterId,
      boolean isForeign) {
    /// One whose cluster is not known.
    public BackupReport(long id, State state, String failure, List<PartitionReport> partitions) {
      this(id, state, failure, partitions, "", false);
    }

    /// The same with its cluster.
    public BackupReport of(String ownerId, boolean isOfOther) {
      return new BackupReport(id, state, failure, partitions, ownerId, isOfOther);
    }
  }

  /// The state of one partition's part of a backup.
  ///
  /// @param stored `null` if nothing is
  record PartitionReport(int partitionId, State state, @Nullable Part stored) {}

  /// What is in the way of a call. The message says what to do.
  final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final Reason reason;

    public BackupException(Reason reason, String message) {
      super(message);
      this.reason = reason;
    }

    public Reason reason() {
      return reason;
    }
  }

  /// Why a call failed.
  enum Reason {
    /// The configuration names none.
    NO_STORE,
    INVALID_ID,
    NOT_FOUND,
    /// The id was used before, or is lower than one that was.
    ID_TAKEN,
    /// A partition does not answer.
    UNREACHABLE,
    /// The store fails.
    STORE_FAILED
  }
}
