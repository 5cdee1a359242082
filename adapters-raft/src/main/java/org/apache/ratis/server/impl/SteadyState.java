package org.apache.ratis.server.impl;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Runs Ratis' steps for an entry on the caller's thread, while leader, term and members stay the
/// same. Ratis hands each of these steps to another thread. Whatever is out of the ordinary is
/// refused here, and left to Ratis.
public final class SteadyState {
  private final RaftServerImpl server;
  private final ServerState state;

  public SteadyState(RaftServer.Division division) {
    server = (RaftServerImpl) division;
    state = server.getState();
  }

  /// Appends entries at the very end of a follower's log. Nothing is ever truncated by it.
  ///
  /// @param previous the entry before them, which is of the leader's term
  /// @param entries for the state machine, of that term; perhaps none
  /// @return completes once they are on disk, on the thread that writes the log; `null` if they are
  ///   refused
  public @Nullable CompletableFuture<?> append(
      TermIndex previous, List<LogEntryProto> entries, long committedIndex) {
    // The caller is an event loop. Ratis holds the server's lock while it syncs a new term, and the
    // log's lock while its queue is full, so whatever can be refused without them is.
    if (previous.getIndex() < 0 || !follows(previous.getTerm())) return null;
    // No vote and no other leader comes between the look at the term and the append.
    synchronized (server) {
      FollowerState follower = server.getRole().getFollowerState().orElse(null);
      RaftLog log = state.getLog();
      if (!follows(previous.getTerm())
          || follower == null
          || !previous.equals(log.getLastEntryTermIndex())) return null;

      follower.updateLastRpcTime(FollowerState.UpdateType.APPEND_START);
      follower.updateLastRpcTime(FollowerState.UpdateType.APPEND_COMPLETE);
      long committed = Math.min(committedIndex, previous.getIndex());
      if (committed > log.getLastCommittedIndex())
        state.updateCommitIndex(committed, previous.getTerm(), false);
      if (entries.isEmpty()) return CompletableFuture.completedFuture(null);
      return log.append(entries).getLast();
    }
  }

  /// Ratis forgets its leader before it syncs a new term.
  private boolean follows(long term) {
    return server.isRunning()
        && server.getInfo().isFollower()
        && state.getLeaderId() != null
        && state.getCurrentTerm() == term;
  }

  /// A follower's match index has grown: commits what a majority has now.
  public void matched(LeaderState lead, FollowerInfo follower) {
    if (!commit((LeaderStateImpl) lead, follower.getMatchIndex()))
      lead.onFollowerSuccessAppendEntries(follower);
    else server.getTransferLeadership().onFollowerAppendEntriesReply(follower);
  }

  /// @return whether nothing is left for Ratis to commit
  private boolean commit(LeaderStateImpl leader, long index) {
    RaftLog log = state.getLog();
    if (index <= log.getLastCommittedIndex()) return true;
    // As in append: a former leader may be syncing a new term under the lock.
    if (!leader.isRunning() || log.getFlushIndex() < index) return false;
    synchronized (server) {
      RaftConfigurationImpl members = state.getRaftConf();
      if (!leader.isRunning()
          || !members.isStable()
          || !state.isConfCommitted()
          || log.getFlushIndex() < index) return false;
      return members.hasMajority(id -> has(leader, id, index), server.getId())
          && state.updateCommitIndex(index, leader.getCurrentTerm(), true);
    }
  }

  private static boolean has(LeaderStateImpl leader, RaftPeerId member, long index) {
    return leader
        .getLogAppender(member)
        .filter(appender -> appender.getFollower().getMatchIndex() >= index)
        .isPresent();
  }
}
