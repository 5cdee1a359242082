package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Retention by size, and the report of limits that cut `keepFor` short.
@Tag("slow")
class SizeLimitTest {
  private static final Duration KEEP_FOR = Duration.ofDays(30);
  private static final long GB = 1L << 30;
  private static final int ENDED = 12;

  @TempDir private Path directory;
  private final List<Object> keys = new ArrayList<>();

  /// Has about 6 MB of ended instances, and then one that runs.
  private HistoryFixture filled(long keepInstances, SizeLimit size) {
    var audit = new HistorySettings.AuditLimits(KEEP_FOR, 1_000);
    var fixture =
        new HistoryFixture(
            new HistorySettings(true, directory, KEEP_FOR, keepInstances, size, null, audit));
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    for (int i = 0; i < ENDED; i++) {
      keys.add(fixture.engine.create("order", "{\"text\":\"%s\"}".formatted("x".repeat(500_000))));
      fixture.engine.work("pay");
    }
    keys.add(fixture.engine.create("order"));
    return fixture;
  }

  private static List<Object> kept(HistoryFixture fixture) {
    fixture.expire();
    return fixture.all(Entity.PROCESS_INSTANCE).stream()
        .map(instance -> instance.get("processInstanceKey"))
        .toList();
  }

  @Test
  void shouldRemoveTheOldestUntilTheFileFits() {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.of(4 << 20))) {
      List<Object> kept = kept(fixture);

      assertTrue(kept.size() > 3 && kept.size() < 10, kept.size() + " instances");
      assertEquals(keys.subList(keys.size() - kept.size(), keys.size()), kept);
      assertTrue(fixture.shortfallMs() > KEEP_FOR.minusHours(1).toMillis());
    }
  }

  /// Puts the history on a disk that has so many megabytes for it above the threshold.
  private static void leave(HistoryFixture fixture, long megabytes) {
    fixture.gauge = (_, _) -> new HistoryDisk(GB + (megabytes << 20), 1, GB, 0);
  }

  @Test
  void shouldKeepTheSparedInstancesBeyondTheLargestSize() {
    try (var fixture = filled(Long.MAX_VALUE, new SizeLimit(0, 5, true, GB))) {
      leave(fixture, 1_000);

      assertEquals(keys.subList(ENDED - 5, keys.size()), kept(fixture));
    }
  }

  @Test
  void shouldSpareNoInstanceBeyondTheShareOfTheDisk() {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      leave(fixture, 16);
      List<Object> kept = kept(fixture);

      assertTrue(kept.size() > 3 && kept.size() < 10, kept.size() + " instances");
      assertEquals(keys.subList(keys.size() - kept.size(), keys.size()), kept);
      assertTrue(fixture.shortfallMs() > KEEP_FOR.minusHours(1).toMillis());
    }
  }

  @Test
  void shouldRemoveNothingIfThatCannotMakeTheDiskUsable() {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      leave(fixture, -1);

      assertEquals(keys, kept(fixture));
    }
  }

  @Test
  void shouldLetTheHistoryOfAnEarlierReleaseTakeHalfOfTheDisk() throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      // given
      fixture.all(Entity.PROCESS_INSTANCE);
      try (Connection file = fixture.history().database(1).openForInspecting()) {
        Statements.execute(file, "DELETE FROM progress WHERE id = 8");
      }
      fixture.restart();
      keys.add(fixture.engine.create("order"));

      // when, then
      leave(fixture, 20);
      assertEquals(keys, kept(fixture));

      // when, then
      leave(fixture, 8);
      int kept = kept(fixture).size();
      assertTrue(kept > 3 && kept < 10, kept + " instances");
    }
  }

  @Test
  void shouldRemoveOlderDecisionsAndMessagesBeforeInstances() {
    var audit = new HistorySettings.AuditLimits(KEEP_FOR, 1_000);
    try (var fixture =
        new HistoryFixture(
            new HistorySettings(
                true, directory, KEEP_FOR, Long.MAX_VALUE, SizeLimit.ofDisk(GB), null, audit))) {
      // given: 8 MB of messages
      EngineFixture engine = fixture.engine;
      engine.deploy(engine.file("rules.dmn", FakeDecisions.decisions("rules", "pick")));
      engine.deploy(ModelBuilder.process("order").start("start").end("end"));
      var evaluation = new EvaluateDecision("pick", 0, JsonObject.empty(), EngineFixture.TENANT);
      engine.process(evaluation);
      for (int i = 0; i < 400; i++) {
        engine.pass(Duration.ofSeconds(1));
        engine.publish("news", "x".repeat(20_000) + i, "{}", Duration.ZERO);
      }
      engine.process(evaluation);
      Object instance = engine.create("order");

      // when
      leave(fixture, 24);

      // then
      assertEquals(List.of(instance), kept(fixture));
      assertEquals(1, fixture.all(Entity.DECISION_INSTANCE).size());
      int messages = fixture.all(Entity.MESSAGE).size();
      assertTrue(messages > 20 && messages < 300, messages + " messages");
      assertTrue(fixture.shortfallMs() > 0);
    }
  }

  @Test
  void shouldKeepMoreThanTheSparedInstancesWhileTheDiskHasRoom() {
    try (var fixture = filled(Long.MAX_VALUE, new SizeLimit(GB, 5, true, 0))) {
      assertEquals(keys, kept(fixture));

      // Instances that expire in time are no shortfall.
      assertFalse(fixture.dueAt(fixture.engine.nowMs() + 2 * KEEP_FOR.toMillis()).isEmpty());
      assertEquals(0, fixture.shortfallMs());
    }
  }

  @Test
  void shouldReportTheLimitOfInstancesToo() {
    try (var fixture = filled(2, SizeLimit.NONE)) {
      assertEquals(keys.subList(ENDED - 2, keys.size()), kept(fixture));
      assertTrue(fixture.shortfallMs() > KEEP_FOR.minusHours(1).toMillis());
    }
  }

  @Test
  void shouldShareAQuarterOfTheDiskAmongPartitions() throws Exception {
    for (String name : List.of("partition-1.db", "partition-2.db", "partition-2.db.copy-1"))
      Files.writeString(directory.resolve(name), name);
    SizeLimit limit = SizeLimit.ofDisk(2 * GB);

    HistoryDisk disk = HistoryDisk.measure(directory, List.of(directory.resolve("partition-1.db")));
    assertEquals(2, disk.files());
    assertEquals("partition-2.db".length(), disk.otherBytes());
    assertEquals(5 * GB, limit.bytesOn(new HistoryDisk(42 * GB, 2, 0, 0)));
    assertEquals(10 * GB, limit.bytesOn(new HistoryDisk(1_000 * GB, 2, 0, 0)));
    assertEquals(0, limit.bytesOn(new HistoryDisk(GB, 2, 0, 0)));
  }

  @Test
  void shouldLetAnInheritedHistoryUseWhatOtherPartitionsLeaveOfHalfTheDisk() {
    SizeLimit limit = SizeLimit.ofDisk(2 * GB);

    assertEquals(11 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, GB), 10 * GB));
    assertEquals(19 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, GB), 30 * GB));
    assertEquals(10 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, 15 * GB), 20 * GB));
  }

  @Test
  void shouldWarnOnceAnHourAndStopReportingAnHourAfterTheLastRemoval() {
    var nanos = new AtomicLong();
    var warnings = new ArrayList<String>();
    var removals = new EarlyRemovals(KEEP_FOR, nanos::get, warnings::add);
    long ageMs = Duration.ofHours(3).toMillis();

    for (int minutes : List.of(0, 59, 60)) {
      nanos.set(Duration.ofMinutes(minutes).toNanos());
      removals.note(2, ageMs, "the cause");
    }

    assertEquals(2, warnings.size());
    assertTrue(
        warnings
            .getFirst()
            .contains("after 3 hours, although skep.broker.history.keepFor is 30 days: the cause"),
        warnings::toString);
    assertEquals(KEEP_FOR.toMillis() - ageMs, removals.shortfallMs(2));
    assertEquals(0, removals.shortfallMs(1));
    nanos.set(Duration.ofHours(2).toNanos());
    assertEquals(0, removals.shortfallMs(2));
  }
}
