package io.skep.adapter.raft.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;

/// Keeps a follower from committing an entry that it has not compared with the leader's log.
///
/// Ratis commits up to the index of the request's previous entry plus the number of its entries. If
/// there is no previous entry, it counts from 0 instead of -1. A heartbeat then commits entry 0,
/// even if that is left from an earlier leader and has to be replaced.
final class FollowerCommit {
  private FollowerCommit() {}

  /// Returns the request with a commit index no higher than the last entry that it covers.
  static AppendEntriesRequestProto limit(AppendEntriesRequestProto append) {
    if (append.hasPreviousLog()) return append;
    int count = append.getEntriesCount();
    long covered = count == 0 ? RaftLog.INVALID_LOG_INDEX : append.getEntries(count - 1).getIndex();
    if (append.getLeaderCommit() <= covered) return append;
    return append.toBuilder().setLeaderCommit(covered).build();
  }
}
