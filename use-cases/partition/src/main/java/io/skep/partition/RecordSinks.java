package io.skep.partition;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.port.out.RecordSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/// Combines a broker's open record sinks into one, so that a partition passes its records to all.
record RecordSinks(List<RecordSink> open) implements RecordSink {

  static RecordSink of(Collection<RecordSink> sinks) {
    List<RecordSink> open = sinks.stream().filter(RecordSink::isOpen).toList();
    return open.size() == 1 ? open.getFirst() : new RecordSinks(open);
  }

  @Override
  public boolean isOpen() {
    return !open.isEmpty();
  }

  @Override
  public void accept(int partitionId, List<Record> records) {
    for (RecordSink sink : open) sink.accept(partitionId, records);
  }

  @Override
  public boolean give(ReadRecords wanted, int maxBytes, Consumer<byte[]> answer) {
    return open.stream().anyMatch(sink -> sink.give(wanted, maxBytes, answer));
  }

  @Override
  public void copy(int partitionId, long position, Path directory) throws IOException {
    for (RecordSink sink : open) sink.copy(partitionId, position, directory);
  }

  @Override
  public void persist(int partitionId, long position) {
    for (RecordSink sink : open) sink.persist(partitionId, position);
  }

  @Override
  public void restored(int partitionId, long position) {
    for (RecordSink sink : open) sink.restored(partitionId, position);
  }

  @Override
  public boolean isWhole(int partitionId, long restored) {
    return open.stream().allMatch(sink -> sink.isWhole(partitionId, restored));
  }

  @Override
  public boolean isDelivered(int partitionId) {
    return open.stream().allMatch(sink -> sink.isDelivered(partitionId));
  }

  @Override
  public void delete(int partitionId) throws IOException {
    for (RecordSink sink : open) sink.delete(partitionId);
  }
}
