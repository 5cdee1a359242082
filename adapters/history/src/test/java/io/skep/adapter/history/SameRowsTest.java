package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The rows at a position follow from the log, and not from a replica's settings or from where its
/// transactions end.
@Timeout(120)
@Tag("slow")
class SameRowsTest {
  private static final int STEPS = 250;

  @TempDir private Path directory;

  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);

  private record Told(long position, long timeMs, EngineFixture.Step step) {}

  /// A digest of all rows of each entity, as searches give them.
  private static Map<Entity, Integer> digest(LocalHistory history, long position) {
    var digests = new EnumMap<Entity, Integer>(Entity.class);
    for (Entity entity : Entity.values()) {
      var search = new Search(entity, Condition.ALWAYS, List.of(), Page.first(10_000), true);
      digests.put(
          entity,
          history
              .search(1, position, search)
              .toCompletableFuture()
              .join()
              .hits()
              .toString()
              .hashCode());
    }
    return digests;
  }

  private void step(HistoryFixture leader, List<Long> keys) {
    EngineFixture engine = leader.engine;
    long key = keys.get(keys.size() - 1 - random.nextInt(Math.min(12, keys.size())));
    switch (random.nextInt(10)) {
      case 0, 1 -> keys.add(engine.create("order", "{\"a\":1}"));
      case 2 -> keys.add(engine.create("root", "{\"a\":2}"));
      case 3, 4 ->
          engine
              .activate(random.nextInt(3) == 0 ? "ship" : "pay", 3)
              .forEach(job -> engine.complete(job, "{\"a\":3}"));
      case 5 -> engine.activate("pay", 1).forEach(job -> engine.fail(job, 0, 0));
      case 6 -> engine.pass(Duration.ofSeconds(random.nextInt(40)));
      case 7, 8 -> {
        var type =
            engine.isRunning(key)
                ? BatchType.CANCEL_PROCESS_INSTANCE
                : BatchType.DELETE_PROCESS_INSTANCE;
        engine.process(
            AuditLogTest.byAda(
                new BatchCommand.CreateBatch(
                    1, 0, BatchWork.of(type), List.of(new BatchItem(key, key)))));
        engine.process(new BatchCommand.ContinueBatches());
      }
      default -> leader.expire();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 40, Integer.MAX_VALUE})
  void shouldHaveTheRowsOfTheLeader(int turnsPerTransaction) {
    var own = new HistorySettings(true, directory.resolve("leader"), Duration.ofMinutes(2), 5);
    var other = new HistorySettings(true, directory.resolve("follower"), Duration.ZERO, 0);
    var follower = HistoryFixture.open(other);
    try (var leader = new HistoryFixture(own)) {
      // given
      var log = new ArrayList<Told>();
      EngineFixture engine = leader.engine;
      engine.onStep(
          step -> {
            leader.tell(step, leader.position());
            log.add(new Told(leader.position(), engine.nowMs(), step));
          });
      engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
      engine.deploy(
          ModelBuilder.process("root")
              .start("start")
              .call("call", "order")
              .task("ship")
              .end("end"));
      var keys = new ArrayList<>(List.of(engine.create("order")));
      for (int i = 0; i < STEPS; i++) step(leader, keys);

      // when
      for (Told turn : log) {
        follower.accept(
            1,
            turn.position(),
            turn.timeMs(),
            turn.step().logicVersion(),
            turn.step().events(),
            turn.step().causes());
        if (random.nextInt(turnsPerTransaction) == 0)
          follower
              .search(1, turn.position(), Search.one(Entity.JOB, 1L))
              .toCompletableFuture()
              .join();
      }

      // then
      assertEquals(
          digest(leader.history(), leader.position()),
          digest(follower, leader.position()),
          "repeat with -Dseed=" + seed);
    } finally {
      follower.stop();
    }
  }
}
