package io.skep.adapter.export;

import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.stream.Gap;
import io.skep.adapter.export.stream.RecordTransfer;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Another replica from which records are requested. For one thread.
final class RecordSource {
  private static final long ANSWER_MS = 10_000;

  private final Broker broker;
  private final int partitionId;
  private final BrokerClient brokers;
  private final ExporterStates states;
  private boolean hasNone;

  private RecordSource(
      Broker broker, int partitionId, BrokerClient brokers, ExporterStates states) {
    this.broker = broker;
    this.partitionId = partitionId;
    this.brokers = brokers;
    this.states = states;
  }

  /// The other replicas of a partition that are running.
  ///
  /// @param self the node ID of this broker
  /// @param states adopts the exporters' state that comes with the records
  static List<RecordSource> all(
      Topology topology, int self, int partitionId, BrokerClient brokers, ExporterStates states) {
    return topology.brokers().stream()
        .filter(broker -> broker.nodeId() != self)
        .filter(
            broker -> broker.partitions().stream().anyMatch(p -> p.partitionId() == partitionId))
        .map(broker -> new RecordSource(broker, partitionId, brokers, states))
        .toList();
  }

  int nodeId() {
    return broker.nodeId();
  }

  /// Whether the replica has answered that it lacks the records that were last requested.
  boolean hasNone() {
    return hasNone;
  }

  /// Fetches the first records of a range, as many as the replica returns and one transfer holds.
  RecordTransfer fetch(Gap wanted, BooleanSupplier isCancelled) throws IOException {
    var shipment = new RecordTransfer(wanted.after());
    while (!isCancelled.getAsBoolean()
        && shipment.position() < wanted.upTo()
        && !shipment.isFull()) {
      long before = shipment.position() + shipment.begunBytes();
      ByteBuffer piece = next(shipment, wanted.upTo());
      if (piece == null) break;
      shipment.add(piece);
      if (shipment.position() + shipment.begunBytes() == before) break;
    }
    return shipment;
  }

  /// @return the next piece, or `null` if the replica returns none
  private @Nullable ByteBuffer next(RecordTransfer shipment, long upTo) throws IOException {
    var reply = new CompletableFuture<Reply>();
    var wanted = new ReadRecords(partitionId, shipment.position(), upTo, shipment.begunBytes());
    brokers.send(broker, partitionId, wanted, ANSWER_MS, reply::complete);
    switch (reply.join()) {
      case Reply.Answered(HistoryRead(byte[] content)) -> {
        ByteBuffer piece = ByteBuffer.wrap(content);
        byte[] state = new byte[piece.getInt()];
        piece.get(state);
        if (state.length > 0) states.adopt(state);
        hasNone = !piece.hasRemaining();
        return hasNone ? null : piece;
      }
      case Reply.Answered _ -> hasNone = true;
      case Reply.Refused _ -> hasNone = false;
    }
    return null;
  }
}
