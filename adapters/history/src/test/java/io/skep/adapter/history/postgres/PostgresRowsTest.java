package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.Archive.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.Cancellation;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Rows in PostgreSQL stay correct, whatever the files of a replica hold.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PostgresRowsTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  @TempDir private Path directory;
  private PostgresServer server;
  private Archive archive;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    archive = new Archive(directory.resolve("1.db"), server.settings(null));
  }

  @AfterEach
  void close() throws Exception {
    archive.close();
    server.close();
  }

  /// Starts the broker again, with the same files.
  private void restart(PostgresSettings settings) throws Exception {
    archive.close();
    archive = new Archive(directory.resolve("1.db"), settings);
  }

  private long withValue(String value) throws SQLException {
    return server.number("SELECT count(*) FROM variable WHERE value = '%s'".formatted(value));
  }

  @Test
  void shouldNotTakeBackWhatAUserHasDeleted() throws Exception {
    // given
    archive.move(archive.instance(10, 1, 2, "a"));
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    archive.delete(Kind.PROCESS_INSTANCE, 20);

    // when
    archive.move(
        archive.instance(10, 1, 2, "a"),
        archive.instance(20, 1, 2, "a"),
        archive.instance(30, 1, 2, "b"));

    // then
    assertEquals(List.of(30L), archive.found(INSTANCE));
    assertEquals(0, withValue("a"));
  }

  @Test
  void shouldTakeALaterInstanceWithTheKeyOfADeletedOne() throws Exception {
    // given
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    long laterMs = System.currentTimeMillis() + 1_000;

    // when
    archive.move(archive.instance(10, laterMs, laterMs, "a"));

    // then
    assertEquals(List.of(10L), archive.found(INSTANCE));
  }

  @Test
  void shouldNotTakeBackDeletedDecisionsOrWhatWasPurged() throws Exception {
    // given
    archive.delete(Kind.ENDED_BY, 5);
    archive.delete(Kind.DECISION_INSTANCE, 2);
    archive.delete(Kind.DECISION_INSTANCE, 4);
    archive.execute(
        "INSERT INTO decision_instance(id, processInstanceKey, evaluationDate)"
            + " VALUES(1, NULL, 4), (2, NULL, 6), (3, NULL, 6), (4, 20, 6), (5, 20, 6)");
    var instances = List.of(archive.instance(10, 1, 4, "a"), archive.instance(20, 5, 6, "b"));

    // when
    archive.move(1, new ArchiveBatch(instances, List.of(1L, 2L, 3L), List.of())).join();

    // then
    archive.execute("DELETE FROM decision_instance");
    archive.execute("DELETE FROM process_instance");
    assertEquals(List.of(20L), archive.found(INSTANCE));
    assertEquals(List.of(3L, 5L), archive.found(Entity.DECISION_INSTANCE));
  }

  @Test
  void shouldRefuseAnotherInstanceWithTheKeyOfOneThatItHas() throws Exception {
    // given
    archive.move(archive.instance(10, 1, 2, "first"));

    // when
    var moved =
        archive.move(
            1,
            new ArchiveBatch(List.of(archive.instance(10, 5, 6, "second")), List.of(), List.of()));

    // then
    await(() -> archive.problems().contains("another process instance has it"));
    assertFalse(moved.isDone());
    assertEquals(1, withValue("first"));

    // and when
    server.execute("DELETE FROM variable; DELETE FROM process_instance");

    // then
    moved.join();
    assertEquals(1, withValue("second"));
    assertEquals("", archive.problems());
  }

  @Test
  void shouldKeepWhatIsKnownBestOfOneInstance() throws Exception {
    archive.move(archive.instance(10, 0, 5, "surveyed"));
    archive.move(archive.instance(10, 1, 5, "whole"));
    archive.move(archive.instance(10, 0, 5, "surveyed"));
    assertEquals(1, withValue("whole"));

    archive.move(archive.instance(10, 1, 9, "restored"));
    archive.move(archive.instance(10, 1, 5, "whole"));
    assertEquals(1, withValue("restored"));
    assertEquals(1, server.number("SELECT count(*) FROM variable"));
  }

  @Test
  void shouldFindWhatEndedAfterInstancesThatAreStillInTheFiles() throws Exception {
    archive.instance(10, 1, 2, "stale");

    archive.move(archive.instance(20, 3, 4, "a"), archive.instance(30, 3, 5, "a"));

    assertEquals(List.of(20L, 30L), archive.found(INSTANCE));
  }

  @Test
  void shouldLeaveOutAnInstanceThatRunsAgainAfterARestore() throws Exception {
    // given
    archive.move(archive.instance(10, 1, 2, "a"), archive.instance(20, 1, 2, "a"));

    // when
    restart(server.settings(null));
    archive.instance(10, 1, 0, "a");
    archive.execute("UPDATE progress SET position = 100 WHERE id = 2");

    // then
    assertEquals(List.of(20L), archive.found(INSTANCE));
    archive.move(archive.instance(10, 1, 100, "a"));
    assertEquals(List.of(10L, 20L), archive.found(INSTANCE));
  }

  @Test
  void shouldLeaveOutAnInstanceThatHasEndedSinceTheFilesWereRead() throws Exception {
    // given
    assertEquals(List.of(), archive.found(INSTANCE));
    archive.execute("UPDATE progress SET position = 5 WHERE id = 2");

    // when
    archive.move(archive.instance(10, 1, 5, "a"));
    archive.instance(10, 1, 0, "a");

    // then
    assertEquals(List.of(), archive.found(INSTANCE));
  }

  @Test
  void shouldKeepCalledInstancesAsLongAsTheirRoots() throws Exception {
    // given
    long nowMs = System.currentTimeMillis();
    archive.instance(10, 1, 0, "runs");
    ArchiveBatch.Instance[] ended = {
      archive.instance(20, 1, nowMs, "young"),
      archive.instance(30, 1, 3, "old"),
      archive.instance(110, 1, 2, "child"),
      archive.instance(120, 1, 2, "child"),
      archive.instance(130, 1, 2, "child"),
      archive.instance(140, 1, 2, "orphan")
    };
    archive.execute("UPDATE process_instance SET rootProcessInstanceKey = id - 100 WHERE id > 100");
    archive.move(ended);

    // when
    restart(server.settings(Duration.ofDays(1)));
    archive.open();

    // then
    await(() -> withValue("old") + withValue("orphan") == 0);
    assertEquals(List.of(20L, 110L, 120L), archive.found(INSTANCE));
  }

  @Test
  void shouldLetTheFirstPartitionAnswerForOneThatIsRemoved() throws Exception {
    // given
    ArchiveBatch.Instance instance = archive.instance(10, 1, 2, "a");
    archive.move(3, new ArchiveBatch(List.of(instance), List.of(), List.of())).join();
    archive.forget(3, instance);
    assertEquals(List.of(), archive.found(INSTANCE));

    // when
    archive.postgres.handOver(3, List.of()).join();
    archive.postgres.handOver(3, List.of()).join();

    // then
    assertEquals(List.of(11L), archive.found(Entity.VARIABLE));
    assertEquals(0, archive.search(3, Archive.all(INSTANCE), Cancellation.NEVER).total());
    archive.delete(Kind.ENDED_BY, 2);
    assertEquals(0, withValue("a"));
  }
}
