package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.ratis.fastpath.FastAppendPaths;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis' gRPC, with [PromisingServices] for what leaves and an [Appender] for each follower. Ratis
/// makes one by the name of its class.
public final class PromisingRpc implements RpcType {

  @Override
  public String name() {
    return PromisingRpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final Promises promises;
    private final FastAppendPaths paths;
    private final ReplicationGate gate;
    private final GuardedGroups groups;
    private final SnapshotSender.Settings transfers;

    Factory(Parameters parameters) {
      super(parameters);
      promises = parameters.getNonNull(Promises.PARAMETER, Promises.class);
      gate = parameters.getNonNull(ReplicationGate.PARAMETER, ReplicationGate.class);
      groups = parameters.getNonNull(GuardedGroups.PARAMETER, GuardedGroups.class);
      transfers =
          parameters.getNonNull(SnapshotSender.Settings.PARAMETER, SnapshotSender.Settings.class);
      paths = parameters.getNonNull(FastAppendPaths.PARAMETER, FastAppendPaths.class);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      return new PromisingServices(
          super.newRaftServerRpc(groups.before(server)), promises, gate, groups);
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      return new Appender(server, state, follower, paths, gate.peers(), transfers);
    }
  }
}
