package io.skep.simulation;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.engine.admin.export.ExportCommand.AcknowledgeRecords;
import io.skep.domain.engine.admin.export.ExportCommand.Acknowledgement;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.port.out.Reply;
import io.skep.simulation.Tally.What;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;

/// A replica's record stream and one exporter, by the rules of `adapters/export`, which has threads
/// and files and cannot run here. The partition brings the records and says when to sync; the
/// exporter runs where the partition is led; its position goes through the log; what a snapshot has
/// jumped over is fetched from other replicas.
final class RecordStream {
  private static final String EXPORTER = "exporter";
  private static final long ANSWER_MS = 1_000;
  private static final int RECORDS_AT_ONCE = 400;

  private final int partitionId;
  private final BrokerProcess broker;
  private final Cluster cluster;
  private final KeptRecords kept;

  /// Up to where the log says that the exporter has all.
  private int distributed;

  /// Up to where the exporter here has all; -1 while none runs.
  private int exported = -1;

  RecordStream(int partitionId, BrokerProcess broker, Cluster cluster) {
    this.partitionId = partitionId;
    this.broker = broker;
    this.cluster = cluster;
    this.kept = cluster.keptRecords(broker.nodeId, partitionId);
    this.distributed = kept.acknowledged;
  }

  void accept(List<Record> records) {
    for (Record record : records) {
      if (record.content() instanceof AcknowledgeRecords(var all) && record.rejection() == null) {
        cluster.tally().count(What.RECORDS_ACKNOWLEDGED);
        noteDistributed((int) all.getFirst().position());
      }
      int position = (int) record.position();
      if (position <= kept.last) continue;
      missUpTo(position - 1);
      kept.held.set(position, ExportTarget.isExported(record.content()));
      kept.last = position;
    }
  }

  /// Called when the partition is restored from a checkpoint.
  void restored(long position) {
    missUpTo((int) position);
  }

  private void missUpTo(int position) {
    if (position <= kept.last) return;
    kept.missing.set(kept.last + 1, position + 1);
    kept.last = position;
    kept.sync(distributed);
  }

  private void noteDistributed(int position) {
    distributed = Math.max(distributed, position);
    kept.held.clear(0, distributed + 1);
    kept.missing.clear(0, distributed + 1);
  }

  void persist() {
    kept.sync(distributed);
  }

  /// Exports some, if this broker takes itself for the leader.
  void export() {
    if (!isLeading()) exported = -1;
    else if (exported < 0 && kept.missing.isEmpty()) exported = distributed;
    if (exported < 0 || cluster.target().isAway()) return;
    // A drawn process that never waits leaves hundreds of thousands of records.
    int most = Math.max(RECORDS_AT_ONCE, (kept.last - exported) / 20);
    for (int i = 0, next; i < most && (next = kept.held.nextSetBit(exported + 1)) > 0; i++) {
      cluster.target().take(partitionId, next);
      exported = next;
    }
  }

  private boolean isLeading() {
    for (var state : broker.member.self().partitions())
      if (state.partitionId() == partitionId) return state.role() == PartitionRole.LEADER;
    return false;
  }

  /// Sends the exporter's position to all replicas. If that is refused, the next call retries.
  void acknowledge() {
    boolean isHasty = exported >= 0 && cluster.bugs().contains(Bug.ACKNOWLEDGED_BEFORE_EXPORT);
    int position = isHasty ? kept.held.length() - 1 : exported;
    if (position <= distributed) return;
    var news = List.of(new Acknowledgement(EXPORTER, position, new byte[0]));
    broker.submit(partitionId, new AcknowledgeRecords(news), (_, _) -> {}, _ -> {});
  }

  /// Asks the other replicas for the first records that are missing.
  void fetch() {
    if (kept.missing.isEmpty()) return;
    int first = kept.missing.nextSetBit(0);
    var wanted = new ReadRecords(partitionId, first - 1, kept.missing.nextClearBit(first) - 1, 0);
    for (Broker other : broker.member.topology().brokers())
      if (other.nodeId() != broker.nodeId)
        broker.client.send(other, partitionId, wanted, ANSWER_MS, reply -> fill(first, reply));
  }

  private void fill(int first, Reply reply) {
    if (!(reply instanceof Reply.Answered(HistoryRead(byte[] bytes)))) return;
    var answer = ByteBuffer.wrap(bytes);
    noteDistributed(answer.getInt());
    int upTo = answer.getInt();
    BitSet given = BitSet.valueOf(answer);
    for (int position = first; position <= upTo; position++) {
      if (!kept.missing.get(position)) continue;
      kept.missing.clear(position);
      kept.held.set(position, given.get(position));
      cluster.tally().count(What.RECORDS_FETCHED);
    }
    kept.sync(distributed);
  }

  /// Serves records to another replica.
  ///
  /// @return how far the exporter is, up to where nothing is missing here, and the records
  byte[] give(ReadRecords wanted) {
    int gap = kept.missing.nextSetBit((int) wanted.after() + 1);
    int upTo = (int) Math.min(wanted.upTo(), gap < 0 ? kept.last : gap - 1);
    byte[] held = kept.held.toByteArray();
    return ByteBuffer.allocate(2 * Integer.BYTES + held.length)
        .putInt(distributed)
        .putInt(upTo)
        .put(held)
        .array();
  }
}
