package io.skep.adapter.raft.ratis;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/// Stands between one [Appender] and its leader, to learn in which calls the follower has accepted
/// that leader. Ratis' own record also counts refusals (RATIS-2845).
final class AcceptedCalls implements LeaderState {
  private final LeaderState leader;
  private final AtomicLong newestCallId = new AtomicLong(-1);

  AcceptedCalls(LeaderState leader) {
    this.leader = leader;
  }

  /// Whether the follower has accepted the leader in this call or a later one.
  boolean hasAcceptedSince(long callId) {
    return newestCallId.get() >= callId;
  }

  @Override
  public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
    AppendResult result = reply.getResult();
    if (result == AppendResult.SUCCESS || result == AppendResult.INCONSISTENCY)
      newestCallId.accumulateAndGet(reply.getServerReply().getCallId(), Math::max);
    leader.onAppendEntriesReply(appender, reply);
  }

  @Override
  public void restart(LogAppender appender) {
    leader.restart(appender);
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequestProto(
      FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
    return leader.newAppendEntriesRequestProto(follower, entries, previous, callId);
  }

  @Override
  public void checkHealth(FollowerInfo follower) {
    leader.checkHealth(follower);
  }

  @Override
  public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
    return leader.onFollowerTerm(follower, followerTerm);
  }

  @Override
  public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
    leader.onFollowerCommitIndex(follower, commitIndex);
  }

  @Override
  public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
    leader.onFollowerSuccessAppendEntries(follower);
  }

  @Override
  public boolean isFollowerBootstrapping(FollowerInfo follower) {
    return leader.isFollowerBootstrapping(follower);
  }
}
