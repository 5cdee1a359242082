package io.skep.partition.history;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.partition.history.HistorySources.Peer;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Stored;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/// Requests the history status of a partition's other replicas, and fetches a copy of the history
/// from one of them, for [HistoryRecovery]. Never blocks.
final class HistoryPeers {
  private static final long STATUS_MS = 3_000;

  /// The timeout is long, because the source creates the whole copy before it sends the first
  /// piece.
  private static final long PIECE_MS = 600_000;

  static final Reply UNREACHABLE =
      new Reply.Refused(Reply.Reason.UNREACHABLE, "that broker is unreachable", -1);

  private final int partitionId;
  private final int self;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<BrokerClient> brokers;
  private volatile List<Integer> nodeIds = List.of();

  /// The result of a download that did not fail.
  enum Fetched {
    INSTALLED,
    /// The broker keeps no history.
    NOTHING
  }

  HistoryPeers(
      int partitionId,
      int self,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<BrokerClient> brokers) {
    this.partitionId = partitionId;
    this.self = self;
    this.clock = clock;
    this.scheduler = scheduler;
    this.membership = membership;
    this.brokers = brokers;
  }

  /// @param holders the brokers that should have a replica, this one among them
  void follow(List<Integer> holders) {
    nodeIds = holders.stream().filter(id -> id != self).toList();
  }

  /// Requests the status of all other replicas. The stage never fails.
  CompletionStage<List<Peer>> ask() {
    var answers = nodeIds.stream().map(this::ask).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<Peer> ask(int nodeId) {
    return send(nodeId, new ReadHistoryStatus(partitionId, true), STATUS_MS)
        .thenApply(
            reply ->
                switch (reply) {
                  case Reply.Answered(HistoryStatus status) -> new Peer.Answering(nodeId, status);
                  default -> new Peer.Away(nodeId);
                });
  }

  private Topology topology() {
    return membership.topology();
  }

  /// Downloads another broker's history in pieces, to replace this replica's history.
  ///
  /// @param own what this replica has stored
  /// @param receiver receives the pieces
  /// @param isWanted whether to continue the download
  /// @return fails with [HistoryException]
  CompletionStage<Fetched> fetch(
      int nodeId, Stored own, Receiver receiver, BooleanSupplier isWanted) {
    return new HistoryDownload(new RemoteCopy(nodeId, own), receiver, isWanted, clock, scheduler)
        .start();
  }

  /// See [io.skep.port.out.history.HistoryFeed#receive].
  @FunctionalInterface
  interface Receiver {
    CompletionStage<Void> receive(long offset, byte[] piece);
  }

  private final class RemoteCopy implements HistoryDownload.Source {
    private final int nodeId;
    private final Stored own;

    // The node ID keeps this unique if two brokers read the same clock value.
    private final long copyId = clock.nanoTime() * 1_024 + self;

    RemoteCopy(int nodeId, Stored own) {
      this.own = own;
      this.nodeId = nodeId;
    }

    @Override
    public int nodeId() {
      return nodeId;
    }

    @Override
    public boolean isPresent() {
      return topology().broker(nodeId) != null;
    }

    @Override
    public CompletableFuture<Reply> request(long offset) {
      CopyHistory wanted =
          offset == 0
              ? new CopyHistory(partitionId, copyId, 0, own.segments(), own.lostSegments())
              : new CopyHistory(partitionId, copyId, offset);
      return send(nodeId, wanted, PIECE_MS);
    }
  }

  private CompletableFuture<Reply> send(int nodeId, PartitionRequest command, long timeoutMs) {
    var reply = new CompletableFuture<Reply>();
    Broker broker = topology().broker(nodeId);
    if (broker == null) reply.complete(UNREACHABLE);
    else brokers.get().send(broker, partitionId, command, timeoutMs, reply::complete);
    return reply;
  }
}
