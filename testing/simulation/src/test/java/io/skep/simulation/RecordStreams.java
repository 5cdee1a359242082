package io.skep.simulation;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.port.out.RecordSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Where a broker's records go: into the [History], and to the [RecordStream] of their partition.
final class RecordStreams implements RecordSink {
  private static final long EXPORT_MS = 250;
  private static final long FETCH_MS = 700;
  private static final long ACKNOWLEDGE_MS = 3_000;

  private final BrokerProcess broker;
  private final Cluster cluster;
  private final List<RecordStream> streams = new ArrayList<>();
  private final Map<Integer, Long> persisted = new HashMap<>();

  RecordStreams(BrokerProcess broker, Cluster cluster) {
    this.broker = broker;
    this.cluster = cluster;
    for (int p = 1; p <= cluster.partitionCount(); p++)
      streams.add(new RecordStream(p, broker, cluster));
    every(EXPORT_MS, RecordStream::export);
    every(FETCH_MS, RecordStream::fetch);
    every(ACKNOWLEDGE_MS, RecordStream::acknowledge);
  }

  private void every(long ms, Consumer<RecordStream> work) {
    broker.machine.schedule(
        ms,
        () -> {
          streams.forEach(work);
          every(ms, work);
        });
  }

  @Override
  public void accept(int partitionId, List<Record> records) {
    cluster.clockJumps().check(partitionId, records);
    cluster.history().accept(broker.nodeId, partitionId, records);
    streams.get(partitionId - 1).accept(records);
  }

  @Override
  public void restored(int partitionId, long position) {
    streams.get(partitionId - 1).restored(position);
  }

  @Override
  public void persist(int partitionId, long position) {
    persisted.put(partitionId, position);
    if (!cluster.bugs().contains(Bug.CHECKPOINT_WITHOUT_RECORDS))
      streams.get(partitionId - 1).persist();
  }

  /// The position of the last checkpoint.
  long persisted(int partitionId) {
    return persisted.get(partitionId);
  }

  @Override
  public boolean give(ReadRecords wanted, int maxBytes, Consumer<byte[]> answer) {
    answer.accept(streams.get(wanted.partitionId() - 1).give(wanted));
    return true;
  }

  @Override
  public boolean isOpen() {
    return true;
  }
}
