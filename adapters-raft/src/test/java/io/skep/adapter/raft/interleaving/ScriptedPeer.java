package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.storage.RaftNames;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Sends a broker the requests of partition 1's other members, each on a stream of its own.
final class ScriptedPeer implements AutoCloseable {
  /// Of all its requests. Ratis counts from 0.
  static final long CALL_ID = -1;

  private final ManagedChannel channel;
  private final RaftServerProtocolServiceStub stub;
  private final UUID group;
  private final int receiver;

  ScriptedPeer(Broker broker) {
    channel =
        NettyChannelBuilder.forTarget("dns:///127.0.0.1:" + broker.api.port())
            .usePlaintext()
            .build();
    stub = RaftServerProtocolServiceGrpc.newStub(channel);
    group = broker.api.running().marker().groupOf(1);
    receiver = broker.nodeId;
  }

  /// Sends one entry for each text, or a heartbeat.
  ///
  /// @param previous `null` at the start of the log
  CompletableFuture<AppendEntriesReplyProto> append(
      int leader, long term, TermIndex previous, long committedIndex, String... texts) {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(head(leader))
            .setLeaderTerm(term)
            .setLeaderCommit(committedIndex);
    if (previous != null) request.setPreviousLog(previous.toProto());
    long index = previous == null ? 0 : previous.getIndex() + 1;
    for (String text : texts) request.addEntries(entry(term, index++, text));
    return stream(stub::appendEntries, request.build());
  }

  CompletableFuture<RequestVoteReplyProto> askForVote(int candidate, long term, TermIndex last) {
    var reply = new Reply<RequestVoteReplyProto>();
    stub.requestVote(
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(head(candidate))
            .setCandidateTerm(term)
            .setCandidateLastEntry(last.toProto())
            .build(),
        reply);
    return reply.result;
  }

  void startElection(int leader, TermIndex last) {
    stub.startLeaderElection(
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(head(leader))
            .setLeaderLastEntry(last.toProto())
            .build(),
        new Reply<>());
  }

  CompletableFuture<InstallSnapshotReplyProto> install(
      int leader, InstallSnapshotRequestProto.Builder request) {
    return stream(stub::installSnapshot, request.setServerRequest(head(leader)).build());
  }

  private static LogEntryProto entry(long term, long index, String text) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString())
                .setLogData(ByteString.copyFromUtf8(text)))
        .build();
  }

  private RaftRpcRequestProto head(int sender) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(RaftNames.peer(sender).toByteString())
        .setCallId(CALL_ID)
        .setReplyId(RaftNames.peer(receiver).toByteString())
        .setRaftGroupId(
            RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(group).toByteString()))
        .build();
  }

  private static <Q, R> CompletableFuture<R> stream(
      Function<StreamObserver<R>, StreamObserver<Q>> method, Q request) {
    var reply = new Reply<R>();
    method.apply(reply).onNext(request);
    return reply.result;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class Reply<R> implements StreamObserver<R> {
    final CompletableFuture<R> result = new CompletableFuture<R>().orTimeout(60, TimeUnit.SECONDS);

    @Override
    public void onNext(R reply) {
      result.complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
      result.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }
}
