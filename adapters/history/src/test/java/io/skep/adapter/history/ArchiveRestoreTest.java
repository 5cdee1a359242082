package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.postgres.PostgresServer;
import io.skep.adapter.history.postgres.PostgresSettings;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.Cancellation;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// An archive that is restored from a copy, which is what a failover to a standby amounts to.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(240)
class ArchiveRestoreTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  @TempDir private Path directory;
  private PostgresServer server;
  private ArchiveFixture partition;
  private HistoryFixture leader;

  /// The instance that the copy `old` has.
  private long first;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    partition = new ArchiveFixture(directory.resolve("leader"), server.plain(null));
    leader = partition.leader;
    first = partition.complete();
    leader.expire();
    server.copyTo("old");
  }

  @AfterEach
  void close() throws Exception {
    partition.close();
    server.close();
  }

  private void holdFor(Duration time) {
    partition.restart(server.plain(null).keepingMovedFor(time));
  }

  private long archived() throws SQLException {
    return server.number("SELECT count(*) FROM process_instance");
  }

  @Test
  void shouldArchiveHeldInstancesAgainWithoutAGap() throws Exception {
    // given
    holdFor(Duration.ofHours(1));
    List<Long> all = List.of(first, partition.complete(), partition.complete());
    leader.expire();
    assertEquals(3, archived());
    assertEquals(2, partition.inFiles());
    assertEquals(Optional.of(all), partition.found(INSTANCE));

    // when
    server.restoreFrom("old");

    // then
    assertEquals(Optional.of(all), partition.found(INSTANCE));
    partition.leadUntil("a second copy", () -> archived() == 3);
    assertEquals(List.of(), partition.gaps());
    assertNotEquals(0, leader.history().all().getFirst().wentBackAtMs());
  }

  @Test
  void shouldReportNoGapIfOnlyTheTransactionThatReleasesInstancesIsLost() throws Exception {
    // given
    holdFor(Duration.ofMillis(1));
    long second = partition.complete();
    assertEquals(Expiry.Cut.NONE, leader.dueAt(partition.engine.nowMs()).instances());
    server.copyTo("copied");
    partition.leadUntil("empty files", () -> partition.inFiles() == 0);

    // when
    server.restoreFrom("copied");
    leader.expireAll();

    // then
    assertEquals(Optional.of(List.of(first, second)), partition.found(INSTANCE));
    assertEquals(List.of(), partition.gaps());
  }

  @Test
  void shouldCopyMoreThanOneBatchAheadAndSearchThemInTheFilesAfterARestart() throws Exception {
    // given
    holdFor(Duration.ofHours(1));
    for (int i = 0; i < 2_100; i++) partition.complete();

    // when
    partition.leadUntil("all copies", () -> archived() == 2_101);
    holdFor(Duration.ofHours(1));

    // then
    Search all = SegmentedFixture.all(INSTANCE);
    assertEquals(2_101, leader.search(all).total());
    assertEquals(2_100, partition.inFiles());
    assertEquals(List.of(), share(all).instancesLeftOut());
    assertEquals(2_101, leader.search(all).total());
  }

  private ArchiveShare share(Search search) {
    return leader
        .history()
        .searchLocally(1, leader.position(), search, Cancellation.NEVER)
        .toCompletableFuture()
        .join()
        .rest();
  }

  @Test
  void shouldArchiveTheNotesThatAnInstanceHasWhenItLeaves() throws Exception {
    // given a copy with a note that the files do not have, and without one that they have
    holdFor(Duration.ofMillis(1));
    long key = partition.engine.create("order");
    partition.engine.process(new NoteCommand.AddInstanceNote(key, "Called Ada", "bob"));
    partition.engine.work("pay");
    var notes = leader.all(Entity.NOTE);
    leader.dueAt(partition.engine.nowMs());
    server.execute("UPDATE note SET noteKey = noteKey + 1");

    // when
    partition.leadUntil("empty files", () -> partition.inFiles() == 0);

    // then
    assertEquals(notes, leader.all(Entity.NOTE));
  }

  @Test
  void shouldDeleteRowsThatADumpLoadsAfterTheDeletionWasRepeated() throws Exception {
    // given a restore that has only emptied the tables
    server.execute("CREATE TABLE dumped_instance AS SELECT * FROM process_instance");
    server.execute("CREATE TABLE dumped_variable AS SELECT * FROM variable");
    partition.delete(first);
    leader.expire();
    server.execute("DELETE FROM deleted_item");
    String tombstones = "SELECT count(*) FROM deleted_item WHERE itemKey = " + first;
    partition.leadUntil("the repeated deletion", () -> server.number(tombstones) == 1);

    // when it loads one table after the other, then each loses the rows again
    server.execute("INSERT INTO process_instance SELECT * FROM dumped_instance");
    partition.leadUntil("no instance", () -> archived() == 0);
    assertEquals(1, server.number("SELECT count(*) FROM dumped_variable"));
    server.execute("INSERT INTO variable SELECT * FROM dumped_variable");
    partition.leadUntil("no variable", () -> server.number("SELECT count(*) FROM variable") == 0);
  }

  @Test
  void shouldServeNoDeletedInstanceAndDeleteItAgain() throws Exception {
    // given
    partition.delete(first);
    leader.expire();
    Search all = SegmentedFixture.all(INSTANCE);
    assertEquals(0, leader.search(all).total());
    var shares = new Reach.Archive(List.of(share(all)), true);

    // when
    server.restoreFrom("old");
    holdFor(Duration.ZERO);

    // then
    assertEquals(Optional.empty(), partition.found(Entity.VARIABLE));
    var elsewhere = leader.history().searchArchive(shares, all, Cancellation.NEVER);
    assertTrue(elsewhere.handle((_, thrown) -> thrown != null).toCompletableFuture().join());

    // and when the loss is in the log, but the archive still has the instance
    partition.engine.process(
        new HistoryCommand.ExpireHistory(leader.dueAt(partition.engine.nowMs())));

    // then
    assertEquals(1, archived());
    assertEquals(Optional.of(List.of()), partition.found(Entity.VARIABLE));
    leader.expire();
    assertEquals(0, server.number("SELECT count(*) FROM variable"));
  }

  @Test
  @EnabledIfSystemProperty(named = PostgresServer.POOLER_PORT, matches = "\\d+")
  void shouldRepeatADeletionThroughAPooler() throws Exception {
    partition.restart(new PostgresSettings(server.pooled().url(), "skep", "", null, false, 0));
    partition.delete(first);
    leader.expire();

    server.restoreFrom("old");

    assertEquals(Optional.empty(), partition.found(INSTANCE));
    leader.expire();
    assertEquals(0, archived());
  }

  @Test
  void shouldRepeatAPurge() throws Exception {
    partition.engine.process(new PurgePartition(List.of()));
    leader.expire();

    server.restoreFrom("old");

    assertEquals(Optional.empty(), partition.found(INSTANCE));
    leader.expire();
    assertEquals(0, archived());
  }

  @Test
  void shouldReportAGapUntilALaterCopyIsRestored() throws Exception {
    // given
    long endMs = partition.engine.nowMs();
    long lost = partition.complete();
    leader.expire();
    server.copyTo("later");

    // when
    server.restoreFrom("old");
    leader.expire();
    holdFor(Duration.ZERO);

    // then
    assertEquals(List.of(new HistoryGap(0, 0, endMs, endMs)), partition.gaps());
    assertEquals(Optional.of(List.of(first)), partition.found(INSTANCE));

    // and when
    partition.delete(first);
    leader.expire();
    server.restoreFrom("later");
    leader.expire();

    // then
    assertEquals(Optional.of(List.of(lost)), partition.found(INSTANCE));
    assertTrue(partition.gaps().stream().noneMatch(gap -> gap.overlaps(endMs, endMs)));
  }

  @Test
  void shouldNoticeALossAlthoughAnotherLeaderHasWrittenSince() throws Exception {
    // given a move whose entry is still on its way
    long endMs = partition.engine.nowMs();
    partition.complete();
    Expiry underWay = leader.dueAt(partition.engine.nowMs());
    server.restoreFrom("old");

    // when the next leader writes as often, and archives nothing
    leader.restart(
        new HistorySettings(
            true, directory.resolve("leader"), Duration.ofDays(36_500), 9, server.plain(null)));
    partition.delete(first);
    leader.expire();
    partition.engine.process(new HistoryCommand.ExpireHistory(underWay));
    leader.expire();

    // then
    assertEquals(List.of(new HistoryGap(0, 0, endMs, endMs)), partition.gaps());
  }

  @Test
  void shouldLetTheHeirOfARemovedPartitionRepeatItsDeletions() throws Exception {
    // given
    partition.delete(first);
    try (var heir = new ArchiveFixture(directory.resolve("heir"), server.plain(null))) {
      leader.handOver(100_000, heir.engine::process);

      // when
      server.restoreFrom("old");
      heir.leader.expire();

      // then
      assertEquals(0, archived());
      assertEquals(0, heir.gaps().getFirst().fromMs());
    }
  }
}
