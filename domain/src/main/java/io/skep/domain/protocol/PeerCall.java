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

  /// Asks a follower to append the leader's entries to its log. Answered with
  /// [io.skep.domain.engine.Answer.Done] once they are on the follower's disk, and rejected unless
  /// the follower's log ends exactly where they begin.
  ///
  /// @param log distinguishes the partition's log from all others, including those of other
  ///   clusters
  /// @param term of the leader, of all the entries and of the entry before them
  /// @param committedIndex up to which the follower may apply its log; -1 if there is no update
  /// @param entries in the log's own encoding; empty for a heartbeat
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

  /// Fetches records that a replica lacks because it was offline, and a snapshot has replaced the
  /// log entries that would have produced them.
  ///
  /// @param after the position after which records are missing
  /// @param upTo the position up to which they are missing
  /// @param skippedBytes how much of the answer was already received
  record ReadRecords(int partitionId, long after, long upTo, int skippedBytes)
      implements PeerCall {}
}
