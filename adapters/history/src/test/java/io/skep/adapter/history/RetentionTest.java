package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RetentionTest {
  private static final List<Entity> BELONGING =
      List.of(Entity.ELEMENT_INSTANCE, Entity.VARIABLE, Entity.JOB, Entity.SEQUENCE_FLOW);

  @TempDir private Path directory;

  private HistoryFixture fixture(Duration keepFor, long keepInstances) {
    return new HistoryFixture(new HistorySettings(true, directory, keepFor, keepInstances));
  }

  private static void deploy(EngineFixture engine) {
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  private static List<Object> instances(HistoryFixture fixture) {
    fixture.expire();
    return fixture.all(Entity.PROCESS_INSTANCE).stream()
        .map(instance -> instance.get("processInstanceKey"))
        .toList();
  }

  private static void delete(EngineFixture engine, long key) {
    var work = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
    engine.process(new CreateBatch(1, 0, work, List.of(new BatchItem(key, key))));
    engine.process(new ContinueBatches());
  }

  /// A root that waits after its call activity has ended.
  private static long call(EngineFixture engine) {
    engine.deploy(
        ModelBuilder.process("root").start("start").call("call", "order").task("ship").end("end"));
    long root = engine.create("root");
    engine.work("pay");
    return root;
  }

  /// A batch operation that began after the last written turn has items that were not moved.
  @Test
  @Tag("slow")
  void shouldDateAnExpiryByWhatTheFileHas() {
    try (var fixture = fixture(Duration.ofHours(1), 1_000)) {
      // given
      deploy(fixture.engine);
      fixture.engine.create("order");
      fixture.engine.work("pay");
      long writtenMs = fixture.engine.nowMs();

      // when
      var expiry = fixture.dueAt(writtenMs + Duration.ofHours(2).toMillis());

      // then
      assertFalse(expiry.isEmpty());
      assertEquals(writtenMs, expiry.atMs());
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepCalledInstancesAsLongAsTheirRoot() {
    try (var fixture = fixture(Duration.ofHours(1), 1_000)) {
      // given
      deploy(fixture.engine);
      call(fixture.engine);
      fixture.engine.pass(Duration.ofHours(2));
      assertEquals(2, instances(fixture).size());
      fixture.engine.work("ship");
      fixture.engine.pass(Duration.ofMinutes(59));
      assertEquals(2, instances(fixture).size());

      // when
      fixture.engine.pass(Duration.ofMinutes(2));

      // then
      assertEquals(List.of(), instances(fixture));
      assertEquals(List.of(), fixture.all(Entity.JOB));
    }
  }

  @Test
  @Tag("slow")
  void shouldNotCountWhatARunningRootHolds() {
    try (var fixture = fixture(Duration.ofDays(36_500), 1)) {
      // given
      deploy(fixture.engine);
      call(fixture.engine);
      long first = fixture.engine.create("order");
      fixture.engine.work("pay");

      // when
      long second = fixture.engine.create("order");
      fixture.engine.work("pay");

      // then
      List<Object> left = instances(fixture);
      assertEquals(3, left.size());
      assertFalse(left.contains(first));
      assertEquals(second, left.getLast());
    }
  }

  @Test
  @Tag("slow")
  void shouldLetACalledInstanceGoWhoseRootWasDeleted() {
    try (var fixture = fixture(Duration.ofHours(1), 1_000)) {
      // given
      deploy(fixture.engine);
      long root = call(fixture.engine);
      fixture.engine.work("ship");
      delete(fixture.engine, root);
      assertEquals(1, instances(fixture).size());

      // when
      fixture.engine.pass(Duration.ofMinutes(61));

      // then
      assertEquals(List.of(), instances(fixture));
    }
  }

  @Test
  void shouldFindNothingOfADeletedInstanceAtOnce() {
    try (var fixture = fixture(Duration.ofDays(36_500), 1_000)) {
      // given
      deploy(fixture.engine);
      long key = fixture.engine.create("order", "{\"a\":1}");
      fixture.engine.work("pay");
      assertEquals(1, fixture.all(Entity.VARIABLE).size());

      // when
      delete(fixture.engine, key);

      // then
      assertEquals(List.of(), fixture.all(Entity.PROCESS_INSTANCE));
      for (Entity entity : BELONGING) assertEquals(List.of(), fixture.all(entity));
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepWhatEndsInTheSameMillisecondWhileAnExpiryIsOnItsWay() {
    try (var fixture = fixture(Duration.ofDays(36_500), 1_000)) {
      // given
      deploy(fixture.engine);
      long late = fixture.engine.create("order");
      long early = fixture.engine.create("order");
      fixture.engine.cancel(early);
      var cut = new Expiry.Cut(fixture.engine.nowMs(), List.of(early));
      fixture.engine.cancel(late);

      // when
      fixture.engine.process(
          new HistoryCommand.ExpireHistory(
              new Expiry(cut, Expiry.Cut.NONE, Expiry.Cut.NONE, true, 0, List.of())));

      // then
      assertEquals(List.of(late), instances(fixture));
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepTheLastInstancesThatHaveEndedAndAllThatRun() throws Exception {
    try (var fixture = fixture(Duration.ofDays(36_500), 2)) {
      // given
      deploy(fixture.engine);
      long running = fixture.engine.create("order", "{\"a\":1}");
      var job = fixture.engine.activate("pay");
      for (int i = 0; i < 3; i++) {
        fixture.engine.create("order", "{\"a\":1}");
        fixture.engine.pass(Duration.ofSeconds(1));
        fixture.engine.work("pay");
      }

      // when
      long last = fixture.engine.create("order", "{\"a\":1}");
      fixture.engine.work("pay");

      // then
      List<Object> left = instances(fixture);
      assertEquals(3, left.size());
      assertEquals(running, left.getFirst());
      assertEquals(last, left.getLast());
      for (Entity entity : BELONGING)
        assertEquals(
            3,
            fixture.all(entity).stream()
                .map(each -> each.get("processInstanceKey"))
                .distinct()
                .count(),
            entity::name);
      fixture.engine.complete(job, "{}");
    }
  }

  @Test
  void shouldRemoveWhatEndedLongAgo() throws Exception {
    try (var fixture = fixture(Duration.ofHours(1), 1_000)) {
      // given
      fixture.engine.setClock(System.currentTimeMillis());
      deploy(fixture.engine);
      fixture.engine.create("order");
      fixture.engine.work("pay");
      fixture.engine.pass(Duration.ofMinutes(59));
      assertEquals(1, instances(fixture).size());

      // when
      fixture.engine.pass(Duration.ofMinutes(2));
      long running = fixture.engine.create("order");

      // then
      assertEquals(List.of(running), instances(fixture));
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepABatchWithItsItemsAndRemoveThemTogether() throws Exception {
    try (var fixture = fixture(Duration.ofHours(1), 0)) {
      // given
      fixture.engine.setClock(System.currentTimeMillis());
      deploy(fixture.engine);
      long key = fixture.engine.create("order");
      var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
      fixture.engine.process(new CreateBatch(1, 0, work, List.of(new BatchItem(key, key))));
      fixture.engine.process(new ContinueBatches());
      assertEquals(List.of(), instances(fixture));
      assertEquals(1, fixture.all(Entity.BATCH_OPERATION_ITEM).size());

      // when
      fixture.engine.pass(Duration.ofMinutes(61));
      fixture.engine.create("order");
      instances(fixture);

      // then
      assertEquals(List.of(), fixture.all(Entity.BATCH_OPERATION));
      assertEquals(List.of(), fixture.all(Entity.BATCH_OPERATION_ITEM));
    }
  }
}
