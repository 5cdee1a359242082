package io.skep.port.out;

import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.PartitionCopy;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The replicated log of one partition, as seen by the broker's replica of it.
public interface PartitionLog extends AutoCloseable {

  /// Proposes an entry for replication. Neither blocks nor waits. Ends in one of two ways:
  /// [Replica#apply] is called with this proposal, and [Replica#committed] once a quorum holds the
  /// entry; or [Proposal#failed] is called.
  ///
  /// @param content not to be written to afterwards; at most [#maxEntryBytes]
  void propose(byte[] content, Proposal proposal);

  /// Takes what the leader has sent over the Command API. Neither blocks nor waits.
  default void append(AppendEntries entries, Reply.Listener leader) {
    leader.onReply(
        new Reply.Refused(
            Reply.Reason.NOT_LEADER, "Expected a follower, but this is the only replica", -1));
  }

  /// Whether entries of this member are applied before they are written. Then [Replica#apply] may
  /// write to their content.
  default boolean isWrittenAfterApplying() {
    return false;
  }

  /// How large an entry may be, in bytes.
  int maxEntryBytes();

  /// How many bytes of entries fill a file of the log, at most; 0 if it has no files.
  default int fileBytes() {
    return 0;
  }

  /// Whether files from before [Replica#erasedIndex] are still there. From any thread.
  default boolean keepsErased() {
    return false;
  }

  /// The node id of the leader, or -1 if this member knows none.
  int leader();

  /// Whether this member leads for certain. One that is cut off hears late that another has been
  /// elected, and would tell what was true before. Neither blocks nor waits.
  ///
  /// @return completes with `true` once a quorum has followed this member after the call, with
  ///   `false` if it does not lead any more; never fails
  default CompletionStage<Boolean> confirmLead() {
    return CompletableFuture.completedFuture(true);
  }

  /// How far replication is, for monitoring.
  Progress progress();

  /// Whether this member has led since it was opened, or has applied what its leader had committed
  /// when it first heard from that leader. Once true it stays true. From any thread.
  default boolean hasCaughtUp() {
    return true;
  }

  /// For how many milliseconds the log has waited for the disk without any progress; 0 if it is not
  /// waiting. Does not block, also while the disk hangs. From any thread.
  default long diskWaitMs() {
    return 0;
  }

  /// Why the last attempt to write a checkpoint failed; `null` if it succeeded or there was none.
  /// From any thread.
  default @Nullable String checkpointFailure() {
    return null;
  }

  /// The size of the state in the newest checkpoint, in bytes; 0 if there is none. Does not block.
  /// From any thread.
  default long stateBytes() {
    return 0;
  }

  /// Why this replica is held back to protect data, `null` if it is not. From any thread.
  default @Nullable ReplicaHold hold() {
    return null;
  }

  /// If this member leads though another one should rather, and that one has caught up, hands it
  /// the lead soon. Does not wait for it. A log with one member has nothing to do.
  default void rebalance() {}

  /// Says anew which members should lead, and which of them rather than others.
  default void prefer(Replicas candidates) {}

  /// A scaling step removes this member. If the others then shut it out, that is no failure.
  default void expectRemoval() {}

  /// Has these brokers be the members, if this one leads. Neither blocks nor waits.
  ///
  /// @param members one more or less than now at most, and this one among them
  /// @return completes once a new one has caught up and the change is committed; else fails, and
  ///   may be repeated
  default CompletableFuture<Void> changeMembers(Replicas members) {
    return CompletableFuture.failedFuture(
        new IOException("the log was opened with a single replica"));
  }

  /// Copies what makes up the partition as it was after an entry: the newest snapshot from before,
  /// and the log from there on. Takes as long as it takes.
  ///
  /// @param index of an entry that is committed and applied here, not long ago
  /// @param records what is kept of the partition's records, which gets a directory `records`
  /// @throws IOException if it cannot be; the message says why
  default PartitionCopy copy(long index, PartitionCopy.Addition records) throws IOException {
    throw new IOException("the partition is kept in memory only and cannot be copied");
  }

  /// Reads committed entries from the disk. For one thread at a time, which is fastest if it
  /// continues where it stopped.
  ///
  /// @param last committed, and not lower than `first`
  /// @param maxBytes no further entry is read once the entries have this size
  /// @return consecutive entries from `first` on; none if the files are being renamed
  /// @throws DroppedEntryException if the log begins after `first`
  default List<LogEntry> read(long first, long last, int maxBytes) throws IOException {
    throw new IOException("the partition is kept in memory only and cannot be copied");
  }

  /// Hands the lead to another member if there is one that can take it, and stops taking part. What
  /// was proposed and has not been committed fails.
  @Override
  void close();

  /// An entry on its way.
  interface Proposal {

    /// The entry was not committed under this member's lead. It may or may not be committed by the
    /// next leader, unless the reason is [Failure#REFUSED].
    void failed(Failure failure);

    /// Whether it may take long to apply the entry, so that no thread should do it that others wait
    /// for.
    default boolean mayTakeLong() {
      return false;
    }
  }

  /// Why a proposal came to nothing.
  enum Failure {
    /// This member did not lead when it was proposed. Certainly not in the log.
    REFUSED,
    /// This member lost its lead. Nobody knows.
    LEAD_LOST,
    /// More is in flight than the log takes. Certainly not in the log.
    OVERLOADED
  }

  /// @param term the number of the election
  /// @param committedIndex highest index held by a quorum, as far as known
  /// @param appliedIndex highest index given to [Replica#apply]
  /// @param snapshotIndex index of the newest snapshot, -1 if there is none
  /// @param healthy whether the log is writable and has a leader
  record Progress(
      long term, long committedIndex, long appliedIndex, long snapshotIndex, boolean healthy) {}
}
