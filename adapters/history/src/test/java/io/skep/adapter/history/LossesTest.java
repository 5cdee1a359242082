package io.skep.adapter.history;

import static io.skep.domain.search.HistoryLoss.Cause.DELETION;
import static io.skep.domain.search.HistoryLoss.Cause.RETENTION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The history reports in which periods it lacks instances.
@Timeout(60)
class LossesTest {
  private static final long MINUTE_MS = 60_000;
  private static final ReadHistoryLosses ALL = since(0);

  @TempDir private Path directory;

  private HistoryFixture fixture;

  private record Ended(long key, long startMs, long endMs) {}

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(new HistorySettings(true, directory, Duration.ofDays(30), 1_000));
    fixture.engine.pass(Duration.ofDays(1));
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private Ended run() {
    long startMs = fixture.engine.nowMs();
    long key = fixture.engine.create("order");
    fixture.engine.pass(Duration.ofMillis(MINUTE_MS));
    fixture.engine.work("pay");
    return new Ended(key, startMs, fixture.engine.nowMs());
  }

  private void delete(Ended instance) {
    var work = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
    var item = new BatchItem(instance.key, instance.key);
    fixture.engine.process(new CreateBatch(1, 0, work, List.of(item)));
    fixture.engine.process(new ContinueBatches());
  }

  private static ReadHistoryLosses since(long fromMs) {
    return new ReadHistoryLosses(1, fromMs, Long.MAX_VALUE, List.of(), List.of());
  }

  private static ReadHistoryLosses of(String tenantId, String processId) {
    return new ReadHistoryLosses(1, 0, Long.MAX_VALUE, List.of(tenantId), List.of(processId));
  }

  private static List<HistoryLoss> losses(HistoryFixture of, ReadHistoryLosses wanted) {
    return of.history().losses(wanted, of.position()).toCompletableFuture().join();
  }

  @Test
  void shouldReportUpToWhenTheRetentionHasRemovedInstances() {
    // given
    Ended old = run();
    fixture.engine.pass(Duration.ofDays(31));
    run();
    assertEquals(List.of(), losses(fixture, ALL));

    // when
    fixture.expire();
    fixture.all(Entity.PROCESS_INSTANCE);
    fixture.restart(new HistorySettings(true, directory, Duration.ofDays(365), 1_000));
    run();

    // then
    assertEquals(
        List.of(new HistoryLoss(RETENTION, 0, old.endMs)), losses(fixture, since(old.endMs)));
    assertEquals(List.of(), losses(fixture, since(old.endMs + 1)));
  }

  @Test
  void shouldReportADeletedInstanceForItsProcessAndTenant() {
    // given
    run();
    Ended deleted = run();
    run();

    // when
    delete(deleted);

    // then
    var expected = List.of(new HistoryLoss(DELETION, deleted.startMs, deleted.endMs));
    assertEquals(expected, losses(fixture, ALL));
    assertEquals(expected, losses(fixture, of("<default>", "order")));
    assertEquals(List.of(), losses(fixture, of("<default>", "other")));
    assertEquals(List.of(), losses(fixture, of("other", "order")));
    assertEquals(List.of(), losses(fixture, since(deleted.endMs + 1)));
  }

  @Test
  void shouldPassTheLossesOfARemovedPartitionToItsHeir() throws Exception {
    try (var heir = new HistoryFixture(directory.resolve("heir"))) {
      // given
      Ended deleted = run();
      run();
      delete(deleted);

      // when
      fixture.handOver(20_000, rows -> heir.engine.process(rows));

      // then
      var expected = List.of(new HistoryLoss(DELETION, deleted.startMs, deleted.endMs));
      assertEquals(expected, losses(heir, of("<default>", "order")));
      assertEquals(expected, losses(fixture, ALL));
    }
  }

  /// @param hasTable whether that release got its files from an upgraded replica
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAssumeThatAnEarlierReleaseHasRemovedOlderInstances(boolean hasTable) throws Exception {
    // given
    Ended oldest = run();
    run();
    fixture.all(Entity.PROCESS_INSTANCE);
    fixture.close();
    EarlierRelease.downgrade(fixture.history().database(1));
    try (Connection file =
        DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"))) {
      if (!hasTable) Statements.execute(file, "DROP TABLE loss");
    }

    // when
    fixture.restart();
    run();

    // then
    assertEquals(List.of(new HistoryLoss(RETENTION, 0, oldest.endMs - 1)), losses(fixture, ALL));
  }

  @Test
  void shouldReportArchivedInstancesOnlyOnceTheArchiveLacksThem() throws SQLException {
    try (Connection live = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      // given
      Schema.prepare(live);
      var losses = new Losses(live);

      // when
      losses.expired(900, true);

      // then
      assertEquals(List.of(), losses.within(ALL, -1));
      assertEquals(List.of(new HistoryLoss(RETENTION, 0, 500)), losses.within(ALL, 500));
      assertEquals(List.of(new HistoryLoss(RETENTION, 0, 900)), losses.within(ALL, Long.MAX_VALUE));

      // when
      losses.expiredInArchive(500);
      losses.deletedInArchive();

      // then
      assertEquals(
          List.of(new HistoryLoss(RETENTION, 0, 500), new HistoryLoss(DELETION, 0, 900)),
          losses.within(ALL, -1));
    }
  }
}
