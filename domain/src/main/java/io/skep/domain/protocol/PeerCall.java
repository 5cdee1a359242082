package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import java.util.List;

/// A call from one replica of a partition to another. The caller chooses the broker.
public sealed interface PeerCall extends PartitionRequest {

  @Override
  default Destination destination() {
    throw new IllegalArgumentException(
        "Expected a client's command for one partition, but it is " + getClass().getSimpleName());
  }

  /// A partition's leader has a follower append entries to its log. Answered with
  /// [io.skep.domain.engine.Answer.Done] once they are on the follower's disk, and with a rejection
  /// unless its log ends exactly where they begin.
  ///
  /// @param log tells the partition's log from that of any other, also of another cluster
  /// @param term of the leader, of all the entries and of the one before them
  /// @param committedIndex up to which the follower may apply its log; -1 if there is no news of
  ///   that
  /// @param entries in the log's own form; none as a sign of life
  record AppendEntries(
      long log, long term, long previousIndex, long committedIndex, List<byte[]> entries)
      implements PeerCall {}

  /// A replica that lacks a part of the history asks another for a piece of a copy. Answered with
  /// [io.skep.domain.protocol.QueryResult.HistoryRead], which is empty behind the end.
  ///
  /// @param copyId the same for all pieces of one attempt
  /// @param offset in bytes; with 0 the copy is made
  /// @param segments the names of the segment files that the replica has, which the copy leaves
  ///   out. Only with offset 0. Empty unless all brokers have logic version 13
  /// @param lostSegments likewise, those that it lacks for its own history. If the other replica
  ///   has them all, the copy has nothing else
  record CopyHistory(
      int partitionId, long copyId, long offset, List<String> segments, List<String> lostSegments)
      implements PeerCall {
    /// For a replica without segments, or for a later piece.
    public CopyHistory(int partitionId, long copyId, long offset) {
      this(partitionId, copyId, offset, List.of(), List.of());
    }
  }

  /// A replica lacks records that others have: it was away, and a snapshot has taken the place of
  /// the log that would have made them.
  ///
  /// @param after position behind which they are missing
  /// @param upTo position up to which they are
  /// @param skippedBytes of the answer that has come already
  record ReadRecords(int partitionId, long after, long upTo, int skippedBytes)
      implements PeerCall {}
}
