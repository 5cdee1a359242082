package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.retention.ExpiredRows;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.RaiseUpgradeOrigin;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.port.out.SystemTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Retention by size, and the report of limits that cut `keepFor` short.
@Tag("slow")
class SizeLimitTest {
  private static final Duration KEEP_FOR = Duration.ofDays(30);
  private static final long GB = 1L << 30;
  private static final int ENDED = 12;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Object> keys = new ArrayList<>();

  private static HistorySettings settings(Path directory, long keepInstances, SizeLimit size) {
    var audit = new HistorySettings.AuditLimits(KEEP_FOR, 1_000);
    return new HistorySettings(true, directory, KEEP_FOR, keepInstances, size, null, audit);
  }

  /// Has about 6 MB of ended instances, and then one that runs.
  private HistoryFixture filled(long keepInstances, SizeLimit size) {
    var fixture = new HistoryFixture(settings(directory, keepInstances, size));
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    for (int i = 0; i < ENDED; i++) {
      keys.add(fixture.engine.create("order", nextText()));
      fixture.engine.work("pay");
    }
    keys.add(fixture.engine.create("order"));
    return fixture;
  }

  /// Variables that take 0.5 MB when they are compressed.
  private String nextText() {
    return "{\"text\":\"%s\"}".formatted(noise(500_000));
  }

  private String noise(int bytes) {
    var noise = new byte[bytes];
    random.nextBytes(noise);
    return Base64.getEncoder().encodeToString(noise);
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
    fixture.gauge = (_, _) -> new HistoryDisk(GB + (megabytes << 20), 1, GB, 0, 0);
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

  /// Like [#leave], on a disk that is above its reserve and has two other large histories.
  private static void share(HistoryFixture fixture, long megabytes) {
    long bytes = megabytes << 20;
    fixture.gauge = (_, _) -> new HistoryDisk(GB + 3 * bytes, 3, 2 * GB, 2 * bytes, 0);
  }

  /// Restarts the history with the rows of `progress` that an earlier release leaves.
  private static void upgradeFrom(String release, HistoryFixture fixture) throws Exception {
    assertTrue(fixture.history().secure(1, fixture.position()));
    try (Connection file = fixture.history().database(1).openForWriting()) {
      Statements.execute(file, "DELETE FROM progress WHERE id IN (11, 12)");
      if (release.equals("0.4")) Statements.execute(file, "DELETE FROM progress WHERE id = 8");
    }
    fixture.restart();
    fixture.engine.pass(Duration.ofSeconds(1));
    fixture.engine.publish("news", "upgraded", "{}");
    fixture.all(Entity.PROCESS_INSTANCE);
  }

  /// Ends instances of 0.5 MB each.
  private void add(HistoryFixture fixture, int instances) {
    fixture.engine.deploy(ModelBuilder.process("letter").start("start").end("end"));
    for (int i = 0; i < instances; i++) {
      fixture.engine.pass(Duration.ofSeconds(1));
      keys.add(fixture.engine.create("letter", nextText()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.4", "0.5"})
  void shouldKeepAnInheritedHistoryUntilTheDiskReachesItsReserve(String release) throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      // given
      upgradeFrom(release, fixture);

      // when the history takes most of its part of the disk, then
      share(fixture, 8);
      assertEquals(keys, kept(fixture));

      // when the broker would not accept commands again, then half of the space is freed
      fixture.gauge = (_, _) -> new HistoryDisk(GB + (8 << 20), 1, GB + GB / 21, 0, 0);
      int kept = kept(fixture).size();
      assertTrue(kept > 3 && kept < 10, kept + " instances");
    }
  }

  @Test
  void shouldDisplaceDataOfRelease04OnlyBeyondTheSparedInstances() throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, new SizeLimit(GB, ENDED + 6, true, GB))) {
      // given
      fixture.engine.publish("news", "old", "{}", Duration.ZERO);
      upgradeFrom("0.4", fixture);
      share(fixture, 8);

      // when, then
      add(fixture, 6);
      assertEquals(keys, kept(fixture));

      // when, then
      add(fixture, 2);
      assertEquals(keys.subList(2, keys.size()), kept(fixture));
      assertEquals(2, fixture.all(Entity.MESSAGE).size());
    }
  }

  @Test
  void shouldDisplaceDataOfRelease05BeyondItsSizeAtTheUpgrade() throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      // given
      upgradeFrom("0.5", fixture);
      share(fixture, 8);

      // when
      add(fixture, 6);

      // then
      List<Object> kept = kept(fixture);
      assertTrue(kept.size() > ENDED && kept.size() < ENDED + 4, kept.size() + " instances");
      assertEquals(keys.subList(keys.size() - kept.size(), keys.size()), kept);
    }
  }

  @Test
  void shouldApplyTheShareOnceTheInheritedDataHasExpired() throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.ofDisk(GB))) {
      // given
      upgradeFrom("0.4", fixture);
      share(fixture, 8);
      fixture.engine.pass(KEEP_FOR.minusHours(1));
      add(fixture, ENDED);
      assertEquals(keys, kept(fixture));

      // when
      fixture.engine.pass(Duration.ofHours(2));

      // then
      int kept = kept(fixture).size();
      assertTrue(kept > 3 && kept < 10, kept + " instances");
    }
  }

  @Test
  void shouldNotCountTheTablesThatAnUpgradeAddsTowardAConfiguredSize() throws Exception {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.NONE)) {
      // given a history that was at its limit without 20 new tables and indexes
      upgradeFrom("0.4", fixture);
      long bytes =
          SegmentedFixture.read(
              fixture.history().database(1),
              files ->
                  new ExpiredRows(files).usedBytes()
                      - 20 * Statements.number(files.live(), "PRAGMA page_size"));

      // when
      fixture.restart(settings(directory, Long.MAX_VALUE, SizeLimit.of(bytes)));
      fixture.engine.publish("news", "restarted", "{}");

      // then
      assertEquals(keys, kept(fixture));
      add(fixture, 4);
      assertFalse(kept(fixture).contains(keys.getFirst()));
    }
  }

  @Test
  void shouldPackWithoutANewInstanceBeforeASizeLimitApplies() throws Exception {
    HistorySettings tiny = settings(directory.resolve("upgraded"), Long.MAX_VALUE, SizeLimit.of(1));
    var history = new LocalHistory(tiny, new SystemTime(), DescribedFiles.READER);
    Database database = history.database(1);
    try (var fixture = new SegmentedFixture(directory, KEEP_FOR, Long.MAX_VALUE, false)) {
      // given a segment of rows
      for (int i = 0; i < 3; i++) fixture.complete("x".repeat(5_000));
      fixture.settle();
      EarlierRelease.closeSegment(
          EarlierRelease.copy(fixture.history().database(1), database.file()),
          5,
          Long.MAX_VALUE,
          Long.MAX_VALUE);
      var retention = new LocalRetention(tiny, history);
      try (var writer =
          new IndexWriter(1, database, database.openForWriting(), tiny, DescribedFiles.READER)) {
        // when the leader records the upgrade
        fixture.upgrade();
        fixture.engine.process(new RaiseUpgradeOrigin(ModelRules.RELEASE_0_4));
        writer.take(fixture.log.getLast());
        writer.write(false);

        // then
        assertTrue(SegmentedFixture.await(retention.due(1, 0, 0)).expiry().isEmpty());
        Await.within(Duration.ofMinutes(2))
            .every(5)
            .until("the blocks", () -> !writer.tidy(() -> {}));
        assertEquals(3, SegmentedFixture.number(database, "SELECT sum(instances) FROM block"));
        assertFalse(SegmentedFixture.await(retention.due(1, 0, 0)).expiry().isEmpty());
      }
    } finally {
      database.segments().reset();
      history.stop();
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
        engine.publish("news", noise(20_000), "{}", Duration.ZERO);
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
  void shouldExpireByTheControlledClockOnlyIfConfigured() {
    try (var fixture = filled(Long.MAX_VALUE, SizeLimit.NONE)) {
      assertTrue(fixture.dueAfterMove(KEEP_FOR.plusDays(1)).isEmpty());

      var audit = new HistorySettings.AuditLimits(KEEP_FOR, 1_000);
      fixture.restart(
          new HistorySettings(
              true, directory, KEEP_FOR, ENDED, SizeLimit.NONE, null, audit, GB, true));
      fixture.engine.publish("news", "restarted", "{}");

      assertTrue(fixture.dueAfterMove(KEEP_FOR.minusDays(1)).isEmpty());
      assertEquals(
          keys.subList(0, ENDED), fixture.dueAfterMove(KEEP_FOR.plusDays(1)).instances().ids());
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
    assertEquals(5 * GB, limit.bytesOn(new HistoryDisk(42 * GB, 2, 0, 0, 0)));
    assertEquals(10 * GB, limit.bytesOn(new HistoryDisk(1_000 * GB, 2, 0, 0, 0)));
    assertEquals(0, limit.bytesOn(new HistoryDisk(GB, 2, 0, 0, 0)));
  }

  @Test
  void shouldLetAnInheritedHistoryUseWhatOtherPartitionsLeaveOfHalfTheDisk() {
    SizeLimit limit = SizeLimit.ofDisk(2 * GB);

    assertEquals(11 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, GB, 0), 10 * GB));
    assertEquals(19 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, GB, 0), 30 * GB));
    assertEquals(10 * GB, limit.shareOf(new HistoryDisk(42 * GB, 2, 0, 15 * GB, 0), 20 * GB));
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
