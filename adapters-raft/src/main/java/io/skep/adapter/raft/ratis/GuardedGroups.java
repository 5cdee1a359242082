package io.skep.adapter.raft.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/// Routes what Ratis' gRPC service receives to the [GuardedGroup] of each open partition.
final class GuardedGroups {
  /// Its key in the parameters of Ratis.
  static final String PARAMETER = "skep.guardedGroups";

  private final Map<ByteString, GuardedGroup> groups = new ConcurrentHashMap<>();

  GuardedGroup open(RaftServer.Division division) {
    var group = new GuardedGroup(division);
    groups.put(division.getMemberId().getGroupId().toByteString(), group);
    return group;
  }

  void close(RaftGroupId id) {
    groups.remove(id.toByteString());
  }

  /// Returns the group that a request belongs to.
  ///
  /// @throws IOException if that is not open
  GuardedGroup of(RaftRpcRequestProto request) throws IOException {
    GuardedGroup group = groups.get(request.getRaftGroupId().getId());
    if (group == null)
      throw new IOException(
          "Expected the partition's log to be open on this broker, but it is not");
    return group;
  }

  /// Returns the server for the gRPC service. It is a proxy, because only four of the interface's
  /// many methods change.
  RaftServer before(RaftServer server) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            (_, method, arguments) -> route(server, method, arguments));
  }

  private @Nullable Object route(RaftServer server, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return switch (arguments == null ? null : arguments[0]) {
        case AppendEntriesRequestProto call -> of(call.getServerRequest()).appendEntries(call);
        case InstallSnapshotRequestProto call -> of(call.getServerRequest()).installSnapshot(call);
        case RequestVoteRequestProto call -> of(call.getServerRequest()).requestVote(call);
        case StartLeaderElectionRequestProto call ->
            of(call.getServerRequest()).startLeaderElection(call);
        case null, default -> method.invoke(server, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
