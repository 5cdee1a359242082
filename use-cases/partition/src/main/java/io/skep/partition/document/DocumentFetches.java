package io.skep.partition.document;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.protocol.DocumentRequest.ReadContent;
import io.skep.domain.protocol.QueryResult.ContentRead;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.document.DamagedContentException;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Fetches missing document contents from other replicas for [DocumentReconciler], and remembers
/// which replicas have no intact copy. Blocks on the network and the disk.
final class DocumentFetches {
  private static final long ANSWER_MS = 30_000;

  /// How long to wait before asking a replica again that had no intact copy.
  private static final long DENIED_NANOS = 30_000_000_000L;

  private final DocumentCopies copies;
  private final Supplier<List<Broker>> peers;
  private final Supplier<BrokerClient> brokers;
  private final Clock clock;
  private final Map<String, Denial> denials = new ConcurrentHashMap<>();

  /// The replicas that have reported that they lack a content, and the time of the first report.
  private record Denial(Set<Integer> nodeIds, long atNanos) {}

  /// Thrown if a replica does not return the requested piece.
  private static final class NotGiven extends IOException {
    private static final long serialVersionUID = 1L;
    private final boolean isDenied;

    NotGiven(boolean isDenied) {
      this.isDenied = isDenied;
    }
  }

  /// @param peers the other replicas that are alive
  DocumentFetches(
      DocumentCopies copies,
      Supplier<List<Broker>> peers,
      Supplier<BrokerClient> brokers,
      Clock clock) {
    this.copies = copies;
    this.peers = peers;
    this.brokers = brokers;
    this.clock = clock;
  }

  /// Fetches an intact copy and stores it on this broker.
  ///
  /// @param silent the node IDs of replicas to skip; replicas that do not answer are added
  /// @return false if no replica provided a copy
  /// @throws IOException if this broker's disk fails
  boolean fetch(Content content, Set<Integer> silent) throws IOException {
    Denial before = denials.get(content.name());
    if (before == null || clock.nanoTime() - before.atNanos() > DENIED_NANOS)
      before = new Denial(Set.of(), clock.nanoTime());
    var denied = new HashSet<>(before.nodeIds());
    for (Broker peer : peers.get()) {
      if (silent.contains(peer.nodeId()) || denied.contains(peer.nodeId())) continue;
      try {
        copies.files().store(content, offset -> read(peer, content, offset));
        copies.forgetDamage(content.name());
        denials.remove(content.name());
        return true;
      } catch (NotGiven e) {
        (e.isDenied ? denied : silent).add(peer.nodeId());
      } catch (DamagedContentException _) {
        // The peer's copy changed during the read. The peer detects that on the next request.
      }
    }
    denials.put(content.name(), new Denial(denied, before.atNanos()));
    return false;
  }

  private byte[] read(Broker peer, Content content, long offset) throws NotGiven {
    var reply = new CompletableFuture<Reply>();
    var request = new ReadContent(content, offset, offset == 0);
    brokers.get().send(peer, Document.PARTITION, request, ANSWER_MS, reply::complete);
    if (reply.join() instanceof Reply.Answered(ContentRead(byte[] piece))) return piece;
    throw new NotGiven(reply.join() instanceof Reply.Answered(Rejection _));
  }

  /// Whether all these replicas have said that they have no good copy.
  boolean isDeniedBy(Content content, Collection<Integer> nodeIds) {
    Denial denial = denials.get(content.name());
    return (denial == null ? Set.<Integer>of() : denial.nodeIds()).containsAll(nodeIds);
  }

  /// Whether all other replicas that are alive have said that they have no good copy.
  boolean isLost(Content content) {
    return isDeniedBy(content, peers.get().stream().map(Broker::nodeId).toList());
  }

  /// Forgets all contents but these.
  void retain(List<Content> missing) {
    var names = new HashSet<String>();
    for (Content content : missing) names.add(content.name());
    denials.keySet().retainAll(names);
  }
}
