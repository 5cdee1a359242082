package io.skep.partition.history;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.partition.history.HistorySources.Peer;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/// Asks the other replicas of a partition how their histories are, and fetches a copy from one.
/// Nothing here waits.
final class HistoryPeers {
  private static final long STATUS_MS = 3_000;

  /// The first piece comes when the whole copy is made.
  private static final long PIECE_MS = 600_000;

  /// How often to look whether a broker is still there while its answer is awaited.
  private static final long LOOK_MS = 2_000;

  private final int partitionId;
  private final int self;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<BrokerClient> brokers;
  private volatile List<Integer> nodeIds = List.of();

  /// How a copy has ended that did not fail.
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

  /// Asks all. Never fails.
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
                  case Reply.Refused refused when refused.reason() == Reply.Reason.MALFORMED ->
                      new Peer.Former(nodeId, leads(nodeId));
                  default -> new Peer.Away(nodeId);
                });
  }

  private boolean leads(int nodeId) {
    Broker leader = topology().leaderOf(partitionId);
    return leader != null && leader.nodeId() == nodeId;
  }

  private Topology topology() {
    return membership.topology();
  }

  /// Has a copy of a broker's history take the place of this one's, piece by piece.
  ///
  /// @param receiver takes the pieces
  /// @param isWanted whether to go on
  /// @return fails with [HistoryException]
  CompletionStage<Fetched> fetch(int nodeId, Receiver receiver, BooleanSupplier isWanted) {
    // Two brokers may ask at the same moment of their clocks.
    long copyId = clock.nanoTime() * 1_024 + self;
    var copy = new Download(nodeId, copyId, receiver, isWanted);
    copy.ask(0);
    return copy.done;
  }

  /// See [io.skep.port.out.history.HistoryFeed#receive].
  @FunctionalInterface
  interface Receiver {
    CompletionStage<Void> receive(long offset, byte[] piece);
  }

  private final class Download {
    private final CompletableFuture<Fetched> done = new CompletableFuture<>();
    private final int nodeId;
    private final long copyId;
    private final Receiver receiver;
    private final BooleanSupplier isWanted;

    Download(int nodeId, long copyId, Receiver receiver, BooleanSupplier isWanted) {
      this.nodeId = nodeId;
      this.copyId = copyId;
      this.receiver = receiver;
      this.isWanted = isWanted;
      watch();
    }

    /// A broker that hangs keeps its connections open, but drops out of the topology.
    private void watch() {
      if (done.isDone()) return;
      if (!isWanted.getAsBoolean()) fail("it is no longer needed");
      else if (topology().broker(nodeId) == null) fail("that broker is unreachable");
      else scheduler.schedule(LOOK_MS, this::watch);
    }

    void ask(long offset) {
      var _ =
          send(nodeId, new CopyHistory(partitionId, copyId, offset), PIECE_MS)
              .thenAccept(reply -> take(offset, reply));
    }

    private void take(long offset, Reply reply) {
      if (done.isDone()) return;
      switch (reply) {
        case Reply.Answered(HistoryRead(byte[] piece)) -> {
          if (offset == 0 && piece.length == 0) done.complete(Fetched.NOTHING);
          else store(offset, piece);
        }
        case Reply.Refused refused when refused.reason() == Reply.Reason.MALFORMED ->
            done.complete(Fetched.NOTHING);
        case Reply.Refused refused -> fail(refused.message());
        case Reply.Answered(Rejection rejection) -> fail(rejection.message());
        case Reply.Answered(var other) -> fail("the response is " + other);
      }
    }

    private void store(long offset, byte[] piece) {
      var _ =
          receiver
              .receive(offset, piece)
              .whenComplete(
                  (_, failure) -> {
                    if (failure != null) done.completeExceptionally(failure);
                    else if (piece.length == 0) done.complete(Fetched.INSTALLED);
                    else ask(offset + piece.length);
                  });
    }

    private void fail(String reason) {
      done.completeExceptionally(
          HistoryException.unavailable(
              "Expected a copy from broker %d, but: %s".formatted(nodeId, reason), null));
    }
  }

  private CompletableFuture<Reply> send(int nodeId, PartitionRequest command, long timeoutMs) {
    var reply = new CompletableFuture<Reply>();
    Broker broker = topology().broker(nodeId);
    if (broker == null)
      reply.complete(new Reply.Refused(Reply.Reason.UNREACHABLE, "that broker is unreachable", -1));
    else brokers.get().send(broker, partitionId, command, timeoutMs, reply::complete);
    return reply;
  }
}
