package io.skep.adapter.raft.ratis;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;

/// What Ratis sends to one follower. While a [DirectLine] is in charge of the entries, that is no
/// more than heartbeats that are overdue.
///
/// Nothing waits for [Promises] here: a leader's were kept before it was elected.
final class Appender extends GrpcLogAppender {
  /// An open line wakes the thread when it is needed.
  private static final long REST_MS = 10_000;

  private final long electionTimeoutMs;
  private final DirectLines lines;
  private final DirectLine line;

  Appender(
      RaftServer.Division server, LeaderState state, FollowerInfo follower, DirectLines lines) {
    super(server, state, follower);
    electionTimeoutMs =
        RaftServerConfigKeys.Rpc.timeoutMin(server.getRaftServer().getProperties())
            .toLong(TimeUnit.MILLISECONDS);
    this.lines = lines;
    this.line = new DirectLine(this, lines);
  }

  @Override
  public void run() throws IOException {
    lines.add(line);
    try {
      super.run();
    } finally {
      lines.remove(line);
    }
  }

  @Override
  public void notifyLogAppender() {
    if (!line.flush()) super.notifyLogAppender();
  }

  @Override
  public void triggerHeartbeat() {
    if (line.isOpen()) line.beat();
    else super.triggerHeartbeat();
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (!hasPendingDataRequests()) line.tryToOpen();
    if (!line.isInCharge()) return super.newAppendEntriesRequest(callId, heartbeat);
    return getHeartbeatWaitTimeMs() > 0 ? null : super.newAppendEntriesRequest(callId, true);
  }

  @Override
  public boolean hasPendingDataRequests() {
    return line.isInCharge() || super.hasPendingDataRequests();
  }

  @Override
  public SnapshotInfo shouldInstallSnapshot() {
    return line.isInCharge() ? null : super.shouldInstallSnapshot();
  }

  @Override
  public long getWaitTimeMs() {
    if (line.isOpen()) return REST_MS;
    return line.isInCharge() ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
  }

  /// As often as configured, however long followers wait: what they hear tells how long that has to
  /// be.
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
