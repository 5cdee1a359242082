package io.skep.adapter.raft.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;

/// What a member asks of others. Whoever asks for votes has voted for itself, which must be on disk
/// before: it may not vote for another in that term after a power cut.
final class PromisingServices implements GrpcServices {
  private static final long HEARING_MS = 30;

  private final GrpcServices plain;
  private final Promises promises;
  private final ReplicationGate gate;
  private final GuardedGroups groups;

  PromisingServices(
      GrpcServices plain, Promises promises, ReplicationGate gate, GuardedGroups groups) {
    this.groups = groups;
    this.gate = gate;
    this.plain = plain;
    this.promises = promises;
  }

  GrpcServices plain() {
    return plain;
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    if (!gate.mayAskForVote(request.getServerRequest()))
      throw new IOException("this replica has no vote, or the broker may have another history");
    promises.keep(request.getServerRequest().getRaftGroupId().getId());
    if (request.getPreVote()) letLeaderBeHeard();
    groups.of(request.getServerRequest()).beforeAsking(request);
    return plain.requestVote(request);
  }

  /// After a pause of this process, time-outs are over before anybody has read what the leader sent
  /// meanwhile. If it is read now, this member follows again, and so do those that it asks.
  private static void letLeaderBeHeard() throws IOException {
    try {
      Thread.sleep(HEARING_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("no longer a candidate");
    }
  }

  // The rest is as it was.

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    return plain.appendEntries(request);
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return plain.installSnapshot(request);
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return plain.startLeaderElection(request);
  }

  @Override
  public RaftServerAsynchronousProtocol async() {
    return plain.async();
  }

  @Override
  public void handleException(RaftPeerId serverId, Exception e, boolean reconnect) {
    plain.handleException(serverId, e, reconnect);
  }

  @Override
  public void notifyNotLeader(RaftGroupId groupId) {
    plain.notifyNotLeader(groupId);
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    plain.addRaftPeers(peers);
  }

  @Override
  public RpcType getRpcType() {
    return plain.getRpcType();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return plain.getInetSocketAddress();
  }

  @Override
  public InetSocketAddress getClientServerAddress() {
    return plain.getClientServerAddress();
  }

  @Override
  public InetSocketAddress getAdminServerAddress() {
    return plain.getAdminServerAddress();
  }

  @Override
  public void start() throws IOException {
    plain.start();
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }
}
