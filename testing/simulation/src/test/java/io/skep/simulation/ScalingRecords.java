package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.admin.record.Record;
import io.skep.port.out.RecordSink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Takes the records of all replicas, checks that they agree, and passes each record on once, when
/// the first replica commits it.
final class ScalingRecords implements RecordSink {
  private final Map<Position, Shape> seen = new HashMap<>();
  private Consumer<Record> listener = _ -> {};

  private record Position(int partitionId, long position) {}

  private record Shape(Class<?> type, long key, long timestampMs) {}

  void onRecord(Consumer<Record> next) {
    listener = listener.andThen(next);
  }

  int count() {
    return seen.size();
  }

  @Override
  public void accept(int partitionId, List<Record> records) {
    for (Record record : records) {
      var position = new Position(partitionId, record.position());
      var shape = new Shape(record.content().getClass(), record.key(), record.timestampMs());
      Shape first = seen.putIfAbsent(position, shape);
      if (first == null) listener.accept(record);
      else assertEquals(first, shape, () -> "replicas differ at " + position);
    }
  }

  @Override
  public boolean isOpen() {
    return true;
  }
}
