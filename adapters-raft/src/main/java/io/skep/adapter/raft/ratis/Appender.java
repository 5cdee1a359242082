package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.ratis.fastpath.FastAppendPath;
import io.skep.adapter.raft.ratis.fastpath.FastAppendPaths;
import io.skep.adapter.raft.snapshot.SentSnapshot;
import io.skep.adapter.raft.storage.RaftNames;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.LeadCheck;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;

/// Sends Ratis' log entries to one follower. While a [FastAppendPath] is in charge of the entries,
/// that is no more than heartbeats that are overdue.
///
/// Nothing waits for [Promises] here: a leader's were kept before it was elected.
final class Appender extends GrpcLogAppender implements LeadCheck.Asking {
  /// An open line wakes the thread when it is needed.
  private static final long REST_MS = 10_000;

  private static final long TRUST_LOOK_MS = 20;

  private final long electionTimeoutMs;
  private final FastAppendPaths paths;
  private final FastAppendPath path;
  private final Peers peers;
  private final SnapshotSender snapshots;

  Appender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      FastAppendPaths paths,
      Peers peers,
      SnapshotSender.Settings transfers) {
    super(server, new AcceptedCalls(state), follower);
    this.peers = peers;
    electionTimeoutMs =
        RaftServerConfigKeys.Rpc.timeoutMin(server.getRaftServer().getProperties())
            .toLong(TimeUnit.MILLISECONDS);
    long heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs) / 4;
    snapshots = new SnapshotSender(server, follower, transfers, heartbeatNanos);
    this.paths = paths;
    this.path = new FastAppendPath(this, state, paths);
  }

  @Override
  public void run() throws IOException {
    awaitTrust();
    paths.add(path);
    try {
      super.run();
    } finally {
      snapshots.cancel();
      paths.remove(path);
    }
  }

  /// A follower that has run for longer than this process may still trust this broker for the data
  /// that it had before.
  private void awaitTrust() throws InterruptedIOException {
    int nodeId = RaftNames.nodeId(getFollowerId().toByteString());
    try {
      while (isRunning() && !peers.isTrusted(nodeId)) Thread.sleep(TRUST_LOOK_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("no longer a leader");
    }
  }

  @Override
  public void notifyLogAppender() {
    if (!path.flush()) super.notifyLogAppender();
  }

  @Override
  public void triggerHeartbeat() {
    if (path.isOpen()) path.beat();
    else super.triggerHeartbeat();
  }

  @Override
  public BooleanSupplier askFollower() {
    var accepted = (AcceptedCalls) getLeaderState();
    long nextCallId = getCallId();
    long nextOnPath = path.nextCall();
    triggerHeartbeat();
    return () -> accepted.hasAcceptedSince(nextCallId) || path.hasAcceptedSince(nextOnPath);
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (!hasPendingDataRequests()) path.tryToOpen();
    if (!hasPendingDataRequests() && getHeartbeatWaitTimeMs() <= 0) repeatUnconfirmedEntry();
    if (!path.isInCharge()) return super.newAppendEntriesRequest(callId, heartbeat);
    return getHeartbeatWaitTimeMs() > 0 ? null : super.newAppendEntriesRequest(callId, true);
  }

  /// After a broken connection, Ratis takes its last entry for sent, and the answers to heartbeats
  /// confirm no entry. A new leader would wait forever, because it accepts no further entry.
  private void repeatUnconfirmedEntry() {
    long last = getRaftLog().getNextIndex() - 1;
    if (getRaftLog().getLastCommittedIndex() < last && getFollower().getMatchIndex() < last)
      getFollower().computeNextIndex(next -> Math.min(next, last));
  }

  @Override
  public boolean hasPendingDataRequests() {
    return path.isInCharge() || super.hasPendingDataRequests();
  }

  @Override
  public SnapshotInfo shouldInstallSnapshot() {
    // Ratis asks only after the previous attempt has ended.
    snapshots.cancel();
    return path.isInCharge() ? null : super.shouldInstallSnapshot();
  }

  @Override
  public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
      String requestId, SnapshotInfo snapshot) {
    return () ->
        snapshots.send(
            (SentSnapshot) snapshot,
            files -> super.newInstallSnapshotRequests(requestId, files).iterator());
  }

  @Override
  public long getWaitTimeMs() {
    if (path.isOpen()) return REST_MS;
    return path.isInCharge() ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
  }

  /// Keeps the configured heartbeat interval even if followers extend their timeouts, because they
  /// derive the extension from the gaps between heartbeats.
  @Override
  public long getHeartbeatWaitTimeMs() {

    long sinceResponseMs = getFollower().getLastRpcResponseTime().elapsedTimeMs();
    long sinceHeartbeatMs = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();

    return Math.min(
        super.getHeartbeatWaitTimeMs(),
        Math.max(
            electionTimeoutMs / 2 - sinceResponseMs, electionTimeoutMs / 4 - sinceHeartbeatMs));
  }

  @Override
  public GrpcServicesImpl getServerRpc() {
    var services = (PromisingServices) getServer().getRaftServer().getServerRpc();
    return (GrpcServicesImpl) services.plain();
  }
}
