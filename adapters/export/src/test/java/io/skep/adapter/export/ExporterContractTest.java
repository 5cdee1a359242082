package io.skep.adapter.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.zeebe.exporter.api.ExporterException;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.protocol.record.Record;
import io.camunda.zeebe.protocol.record.RecordType;
import io.camunda.zeebe.protocol.record.ValueType;
import io.skep.adapter.export.TestExporter.Script;
import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.engine.admin.clock.ClockEvent.ClockMoved;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.purge.PurgeEvent.PartitionPurged;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The promises of the exporter API beyond the records themselves.
class ExporterContractTest {
  private static final Object RECORD = new CancelProcessInstance(1);
  private static final Object PURGE = new PartitionPurged(-1, List.of());

  @TempDir Path directory;

  private final String id = UUID.randomUUID().toString();
  private final Script script = TestExporter.script(id);

  private LedPartitions partitions(Class<? extends TestExporter> type) {
    return new LedPartitions(directory, new ExporterSettings(id, type.getName(), null, Map.of()))
        .start();
  }

  private void awaitPositions(Long... expected) {
    Patience.await(
        "records " + List.of(expected), () -> script.positions().equals(List.of(expected)));
  }

  @Test
  void shouldHoldBackWhatTheFilterRefusesAlsoWhenItFailsAtFirst() {
    // given
    var hasFailed = new AtomicBoolean();
    script.onConfigure =
        context ->
            context.setFilter(
                new Context.RecordFilter() {
                  @Override
                  public boolean acceptType(RecordType type) {
                    return true;
                  }

                  @Override
                  public boolean acceptValue(ValueType type) {
                    return true;
                  }

                  @Override
                  public boolean acceptRecord(Record<?> record) {
                    if (!hasFailed.getAndSet(true)) throw new IllegalStateException("not yet");
                    return record.getPosition() == 2;
                  }
                });
    try (var partitions = partitions(TestExporter.class)) {
      // when
      partitions.bring(RECORD, RECORD, RECORD);
      partitions.lead();

      // then
      partitions.acceptAcknowledgements();
      Patience.await("all to be acknowledged", () -> partitions.streams.isDelivered(1));
      assertEquals(List.of(2L), script.positions());
    }
  }

  @Test
  void shouldProvideClusterIdPartitionIdAndEngineClock() {
    // given
    var contexts = new CopyOnWriteArrayList<Context>();
    script.onConfigure = contexts::add;
    try (var partitions = partitions(TestExporter.class)) {
      // when
      partitions.bring(new ClockMoved(-1, new ClockSetting(true, 4_711)), RECORD);
      partitions.lead();
      awaitPositions(2L);

      // then
      assertEquals(Integer.MIN_VALUE, contexts.getFirst().getPartitionId());
      assertEquals(1, contexts.getLast().getPartitionId());
      assertEquals("hive", contexts.getLast().getClusterId());
      assertEquals(4_711, contexts.getLast().clock().millis());
    }
  }

  @Test
  void shouldPurgeUntilItSucceedsAndThenGiveWhatFollows() {
    // given
    var hasFailed = new AtomicBoolean();
    script.onPurge =
        () -> {
          if (!hasFailed.getAndSet(true)) throw new IllegalStateException("the other side is away");
        };
    try (var partitions = partitions(TestExporter.Purging.class)) {
      partitions.lead().bring(RECORD);
      awaitPositions(1L);

      // when
      long next;
      synchronized (partitions) {
        partitions.bring(PURGE, RECORD);
        next = partitions.position();
      }

      // then
      awaitPositions(next);
      assertEquals(2, Collections.frequency(script.calls, "purge"));
    }
  }

  @Test
  void shouldPurgeOnceThoughTheBrokerRestartsBeforeAndAfter() {
    // given
    try (var follower = partitions(TestExporter.Purging.class)) {
      follower.bring(RECORD, PURGE, RECORD);
    }

    // when
    try (var partitions = partitions(TestExporter.Purging.class)) {
      partitions.runAgainFrom(3);
      partitions.lead();
      awaitPositions(3L);
      partitions.acceptAcknowledgements();
      partitions.streams.stopExporters();
      partitions.streams.persist(1, partitions.position());
    }
    script.calls.add("restart");
    try (var partitions = partitions(TestExporter.Purging.class)) {
      partitions.runAgainFrom(10);
      partitions.streams.persist(1, 10);
      partitions.lead().bring(RECORD);
      Patience.await("the next record", () -> script.positions().contains(11L));
    }

    // then
    assertEquals(1, Collections.frequency(script.calls, "purge"));
  }

  @Test
  void shouldGiveAllRecordsToOneThatHasNoPurge() {
    try (var partitions = partitions(TestExporter.class)) {
      partitions.bring(RECORD, PURGE, RECORD);
      partitions.lead();

      awaitPositions(1L, 3L);
      assertEquals(1, Collections.frequency(script.calls, "open"));
    }
  }

  @Test
  void shouldReopenOnRequestAndRepeatUnacknowledgedRecords() {
    // given
    var hasFailed = new AtomicBoolean();
    script.behaviour =
        (record, _) -> {
          if (record.getPosition() == 2 && !hasFailed.getAndSet(true))
            throw new ExporterException("broken", ExporterException.Compensation.REOPEN);
        };
    try (var partitions = partitions(TestExporter.class)) {
      // when
      partitions.bring(RECORD, RECORD);
      partitions.lead();

      // then
      awaitPositions(1L, 1L, 2L);
      assertEquals(2, Collections.frequency(script.calls, "open"));
    }
  }

  @Test
  void shouldReplayWhatIsKept() {
    // given
    var isReplayed = new AtomicBoolean();
    script.behaviour =
        (record, controller) -> {
          if (record.getPosition() == 3 && !isReplayed.get())
            isReplayed.set(controller.requestReplay(1));
        };
    try (var partitions = partitions(TestExporter.class)) {
      // when
      partitions.bring(RECORD, RECORD, RECORD);
      partitions.lead();

      // then
      awaitPositions(1L, 2L, 3L, 2L, 3L);
    }
  }
}
