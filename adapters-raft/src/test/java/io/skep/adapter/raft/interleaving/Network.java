package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.ratis.fastpath.FollowerCalls;
import io.skep.adapter.raft.storage.RaftNames;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Delays and loses the messages between brokers, on Ratis' transport and on the fast path. As with
/// TCP, a connection keeps its order, and the sender learns that it has broken.
final class Network implements AutoCloseable {
  /// The delay of a link that loses its messages.
  static final int LOST = -1;

  private static final Reply BROKEN = new Reply.Refused(Reply.Reason.INTERRUPTED, "lost", -1);

  /// Would log each lost message.
  private static final Logger GRPC =
      Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.internal.SerializingExecutor");

  private final Cluster cluster;
  private final Map<Link, ExecutorService> wires = new ConcurrentHashMap<>();
  private final AtomicInteger fastAppends = new AtomicInteger();
  private volatile Map<Link, Integer> delaysMs = Map.of();
  private volatile boolean hasFastPath = true;

  /// One direction between two brokers.
  record Link(int from, int to) {
    @Override
    public String toString() {
      return from + ">" + to;
    }
  }

  Network(Cluster cluster) {
    this.cluster = cluster;
    GRPC.setLevel(Level.OFF);
  }

  void set(Map<Link, Integer> newDelaysMs, boolean withFastPath) {
    delaysMs = newDelaysMs;
    hasFastPath = withFastPath;
  }

  /// How many calls with entries the fast path has sent.
  int fastAppends() {
    return fastAppends.get();
  }

  /// For [Hooks#atMessage].
  void receive(Object message) {
    Link link =
        switch (message) {
          case AppendEntriesRequestProto call -> linkOf(call.getServerRequest());
          case InstallSnapshotRequestProto call -> linkOf(call.getServerRequest());
          case RequestVoteRequestProto call -> linkOf(call.getServerRequest());
          case StartLeaderElectionRequestProto call -> linkOf(call.getServerRequest());
          case AppendEntriesReplyProto reply -> linkOf(reply.getServerReply());
          case InstallSnapshotReplyProto reply -> linkOf(reply.getServerReply());
          default -> throw new AssertionError(message);
        };
    if (link != null && !carries(link)) throw new IllegalStateException("lost");
  }

  /// `null` for the test's own requests.
  private static Link linkOf(RaftRpcRequestProto request) {
    return request.getCallId() == ScriptedPeer.CALL_ID
        ? null
        : link(request.getRequestorId(), request.getReplyId());
  }

  private static Link linkOf(RaftRpcReplyProto reply) {
    return link(reply.getReplyId(), reply.getRequestorId());
  }

  private static Link link(ByteString from, ByteString to) {
    return new Link(RaftNames.nodeId(from), RaftNames.nodeId(to));
  }

  private boolean carries(Link link) {
    int delayMs = delaysMs.getOrDefault(link, 0);
    if (delayMs > 0) LockSupport.parkNanos(delayMs * 1_000_000L);
    return delayMs != LOST;
  }

  /// The fast path from one broker to the others.
  FollowerCalls callsOf(int leader) {
    return (follower, _, call, listener) -> {
      if (!call.entries().isEmpty()) fastAppends.incrementAndGet();
      var link = new Link(leader, follower);
      onWire(link, () -> deliver(link, call, listener));
    };
  }

  private void deliver(Link link, AppendEntries call, Reply.Listener leader) {
    var back = new Link(link.to(), link.from());
    Cluster.Broker broker = cluster.broker(link.to());
    PartitionLog log = broker == null ? null : broker.log();
    if (log == null || !hasFastPath || !carries(link)) onWire(back, () -> leader.onReply(BROKEN));
    else
      log.append(call, reply -> onWire(back, () -> leader.onReply(carries(back) ? reply : BROKEN)));
  }

  private void onWire(Link link, Runnable delivery) {
    wires
        .computeIfAbsent(
            link, _ -> Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory()))
        .execute(delivery);
  }

  /// To be called after the brokers have stopped.
  @Override
  public void close() {
    wires.values().forEach(ExecutorService::shutdown);
    GRPC.setLevel(null);
  }
}
