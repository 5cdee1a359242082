package io.skep.adapter.raft.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.OrderedCalls;
import org.apache.ratis.server.protocol.TermIndex;

/// Passes the calls of other members to one group of Ratis, through [OrderedCalls] and [LogWrites].
final class GuardedGroup {
  private final RaftServer server;
  private final RaftServer.Division division;
  private final OrderedCalls order;
  private final LogWrites writes;

  GuardedGroup(RaftServer.Division division) {
    this.division = division;
    server = division.getRaftServer();
    order = new OrderedCalls(division);
    writes = new LogWrites(division);
  }

  CompletableFuture<AppendEntriesReplyProto> appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    long term = request.getLeaderTerm();
    if (isPast(term)) return server.appendEntriesAsync(request);
    return order.fromLeader(
        term,
        () -> {
          var reply = server.appendEntriesAsync(request);
          // A heartbeat confirms no entry, and must not wait for the disk.
          return request.getEntriesCount() == 0 ? reply : writes.confirm(term, reply);
        });
  }

  InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return order.fromLeader(
        request.getLeaderTerm(),
        () -> {
          // Ratis adopts the members in a request even if it refuses the request.
          if (isPast(request.getLeaderTerm()))
            return server.installSnapshot(
                request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
          if (request.getSnapshotChunk().getDone())
            writes.prepareFor(TermIndex.valueOf(request.getSnapshotChunk().getTermIndex()));
          return server.installSnapshot(request);
        });
  }

  RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    if (request.getPreVote()) return server.requestVote(request);
    var candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    return order.fromCandidate(
        candidate, request.getCandidateTerm(), () -> server.requestVote(request));
  }

  StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return order.startingElection(() -> server.startLeaderElection(request));
  }

  /// Returns when this member may send the request.
  ///
  /// @throws IOException if it may not
  void beforeAsking(RequestVoteRequestProto request) throws IOException {
    writes.awaitTruncations();
    if (request.getPreVote() && order.isBusy())
      throw new IOException("this replica is answering a leader or another candidate");
  }

  private boolean isPast(long term) {
    return term < division.getInfo().getCurrentTerm();
  }
}
