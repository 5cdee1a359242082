package io.skep.partition;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.admin.record.Record;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.RecordSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Records are on disk before the log that would make them again may go.
class PersistedRecordsTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);
  private long accepted;
  private long persisted;
  private boolean isDiskWell = true;

  private final class Records implements RecordSink {
    @Override
    public void accept(int partitionId, List<Record> records) {
      accepted = records.getLast().position();
    }

    @Override
    public void persist(int partitionId, long position) {
      if (!isDiskWell) throw new UncheckedIOException(new IOException("the disk is gone"));
      persisted = position;
    }

    @Override
    public boolean isOpen() {
      return true;
    }
  }

  private SimulatedPartition partition() {
    world.records = RecordSinks.of(List.of(new Records()));
    var partition = SimulatedPartition.alone(world);
    partition.deploy(oneTask());
    partition.run(SimulatedPartition.create("order"));
    return partition;
  }

  @Test
  void shouldPersistRecordsBeforeACheckpoint() {
    // given
    var partition = partition();

    // when
    partition.snapshot(0);

    // then
    assertEquals(accepted, persisted);
  }

  @Test
  void shouldFailACheckpointIfRecordsCannotBePersisted() {
    // given
    var partition = partition();
    isDiskWell = false;

    // then
    assertThrows(UncheckedIOException.class, () -> partition.snapshot(0));
  }
}
