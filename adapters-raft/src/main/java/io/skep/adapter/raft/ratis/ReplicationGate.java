package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.storage.RaftNames;
import io.skep.port.in.DiskRoom;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Takes entries and snapshots from leaders only while the partition's log is open and the disk has
/// room for them. Ratis would begin to install a snapshot while it still opens the log, and then
/// fail to open it.
///
/// To the leader this looks like a follower that fails now and then: it tries again, up to ten
/// times a second, from where the follower is. On a full disk heartbeats and votes pass, so that
/// the follower does not stand for election and the others' majority stays what it is.
///
/// It also refuses all messages of brokers that are not known to have this one's history, and those
/// that a [ReplicaGuard] objects to.
public final class ReplicationGate {
  /// What Ratis hands it on as.
  static final String PARAMETER = "skep.gate";

  private final Peers peers;
  private final DiskRoom room;
  private final Map<ByteString, ReplicaGuard> openGroups = new ConcurrentHashMap<>();

  public ReplicationGate(DiskRoom room, Peers peers) {
    this.room = room;
    this.peers = peers;
  }

  Peers peers() {
    return peers;
  }

  /// Whether this member may send a request for a vote.
  boolean mayAskForVote(RaftRpcRequestProto request) {
    ReplicaGuard guard = openGroups.get(request.getRaftGroupId().getId());
    return guard != null
        && guard.mayVote()
        && peers.mayStand()
        && peers.isTrusted(RaftNames.nodeId(request.getReplyId()));
  }

  /// To be called once Ratis has opened the group.
  void admit(RaftGroupId id, ReplicaGuard guard) {
    openGroups.put(id.toByteString(), guard);
  }

  /// To be called before Ratis closes the group.
  void bar(RaftGroupId id) {
    openGroups.remove(id.toByteString());
  }

  public <Q, R> ServerCall.Listener<Q> open(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var guarded = new GuardedCall<>(call);
    return new SimpleForwardingServerCallListener<>(next.startCall(guarded, headers)) {
      @Override
      public void onMessage(Q message) {
        if (guarded.isRefused()) return;
        String problem = problemWith(message);
        if (problem == null) super.onMessage(withSafeCommit(message));
        else guarded.refuse(problem, headOf(message).getCallId(), !takesRoom(message));
      }
    };
  }

  @SuppressWarnings("unchecked") // The result has the class of the message.
  private static <Q> Q withSafeCommit(Q message) {
    return message instanceof AppendEntriesRequestProto append
        ? (Q) FollowerCommit.limit(append)
        : message;
  }

  /// `null` if the message may pass.
  private String problemWith(Object message) {
    RaftRpcRequestProto request = headOf(message);
    if (request == null) return null;
    ReplicaGuard guard = openGroups.get(request.getRaftGroupId().getId());
    if (guard == null)
      return "Expected the partition's log to be open on this broker, but it is not";
    if (!peers.isTrusted(RaftNames.nodeId(request.getRequestorId())))
      return "Expected a broker that is known to have the same history as this one, but it is not";
    peers.noteReplication();
    if (!isAcceptedBy(guard, message))
      return "Expected an active replica, but this one is catching up or has stopped";
    if (!room.isEnoughToReplicate() && takesRoom(message))
      return "Expected free space on this broker's disk, but there is too little";
    return null;
  }

  private static boolean isAcceptedBy(ReplicaGuard guard, Object message) {
    return switch (message) {
      case AppendEntriesRequestProto append -> guard.accepts(append);
      case InstallSnapshotRequestProto install -> guard.accepts(install);
      case RequestVoteRequestProto vote -> guard.accepts(vote);
      default -> guard.mayVote();
    };
  }

  private static boolean takesRoom(Object message) {
    return switch (message) {
      case AppendEntriesRequestProto append -> append.getEntriesCount() > 0;
      case InstallSnapshotRequestProto _ -> true;
      default -> false;
    };
  }

  /// The head of a message that replicates or elects; `null` for the rest.
  private static RaftRpcRequestProto headOf(Object message) {
    return switch (message) {
      case AppendEntriesRequestProto append -> append.getServerRequest();
      case InstallSnapshotRequestProto install -> install.getServerRequest();
      case RequestVoteRequestProto vote -> vote.getServerRequest();
      case StartLeaderElectionRequestProto start -> start.getServerRequest();
      default -> null;
    };
  }

  /// A call that Ratis may go on answering after it was refused: what it had begun before is still
  /// being written then.
  private static final class GuardedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private boolean refused;

    GuardedCall(ServerCall<Q, R> call) {
      super(call);
    }

    synchronized boolean isRefused() {
      return refused;
    }

    /// @param callId tells the leader which of its requests it is, and so where to go on
    synchronized void refuse(String problem, long callId, boolean isHeartbeat) {
      refused = true;
      var error = GrpcUtil.wrapException(new IOException(problem), callId, isHeartbeat);
      Metadata trailers = error.getTrailers();
      super.close(error.getStatus(), trailers == null ? new Metadata() : trailers);
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!refused) super.sendHeaders(headers);
    }

    @Override
    public synchronized void sendMessage(R message) {
      if (!refused) super.sendMessage(message);
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!refused) super.close(status, trailers);
    }
  }
}
