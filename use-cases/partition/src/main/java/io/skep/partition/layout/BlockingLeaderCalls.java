package io.skep.partition.layout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.port.in.LeaderCalls;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Provider;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Sends the requests of a cluster change to partition leaders, and blocks until they answer.
record BlockingLeaderCalls(
    Membership membership, Provider<LeaderCalls> leaderCalls, Scheduler scheduler) {
  private static final long ANSWER_MS = 5_000;

  Answer ask(int partitionId, PartitionRequest command) throws IOException {
    return ask(partitionId, command, ANSWER_MS);
  }

  /// @throws IOException if it is rejected or not answered; the message says why
  Answer ask(int partitionId, PartitionRequest command, long timeoutMs) throws IOException {
    return send(partitionId, command, timeoutMs).answer();
  }

  /// The newest layout that the leader of partition 1 knows.
  ClusterLayout readLayout() throws IOException {
    Reply.Answered read = send(Routing.DEPLOYMENT_PARTITION, new ReadLayout(), ANSWER_MS);
    return ((LayoutRead) read.response()).layout();
  }

  private Reply.Answered send(int partitionId, PartitionRequest command, long timeoutMs)
      throws IOException {
    Topology topology = membership.topology();
    if (topology.leaderOf(partitionId) == null)
      throw new IOException("a leader of partition " + partitionId);
    var reply = new CompletableFuture<Reply>();
    leaderCalls.get().send(topology, partitionId, command, timeoutMs, reply::complete);
    return switch (scheduler.join(reply)) {
      case Reply.Answered(Rejection rejection) -> throw new IOException(rejection.message());
      case Reply.Answered answered -> answered;
      case Reply.Refused refused -> throw new IOException(refused.message());
    };
  }
}
