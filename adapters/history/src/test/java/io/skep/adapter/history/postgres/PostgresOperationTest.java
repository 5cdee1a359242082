package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.Archive.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.search.Hits;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers as operators have them: of another encoding, published, pooled, slow, or with the tables
/// of a former version.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PostgresOperationTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  private static final String HOUSEKEEPING_MS = "com.zaxxer.hikari.housekeeping.periodMs";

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

  @ParameterizedTest
  @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
  void shouldRefuseAnotherEncodingBeforeAnythingIsMoved(String encoding) throws Exception {
    // given
    String name = server.schema();
    server.execute("CREATE DATABASE %s ENCODING '%s' TEMPLATE template0".formatted(name, encoding));
    String url =
        "jdbc:postgresql://127.0.0.1:%s/%s"
            .formatted(System.getProperty(PostgresServer.PORT), name);

    // when
    restart(new PostgresSettings(url, "skep", "", null));
    archive.open();

    // then
    await(() -> archive.problems().contains("to have the encoding UTF8, but it has " + encoding));
    var thrown = assertThrows(HistoryException.class, () -> archive.found(INSTANCE));
    assertTrue(thrown.getMessage().contains("UTF8"), thrown::getMessage);
    restart(server.settings(null));
    server.execute("DROP DATABASE %s WITH (FORCE)".formatted(name));
  }

  @Test
  void shouldLeaveAServerThatHasBecomeReadOnlyUnlessTheUrlAllowsIt() throws Exception {
    // given
    String name = server.schema();
    server.execute("CREATE DATABASE " + name);
    String host = "127.0.0.1:" + System.getProperty(PostgresServer.PORT);
    String url = "jdbc:postgresql://%s,%s/%s".formatted(host, host, name);
    restart(new PostgresSettings(url, "skep", "", null));
    archive.move(archive.instance(10, 1, 2, "a"));

    // when
    server.execute("ALTER DATABASE %s SET default_transaction_read_only = on".formatted(name));
    restart(new PostgresSettings(url + "?targetServerType=any", "skep", "", null));
    archive.open();

    // then
    await(() -> archive.problems().contains("the server is a standby or read-only"));
    assertEquals(List.of(10L), archive.found(INSTANCE));

    // and when new sessions can write
    server.execute("ALTER DATABASE %s RESET default_transaction_read_only".formatted(name));

    // then
    await(() -> archive.problems().isEmpty());
    restart(server.settings(null));
    server.execute("DROP DATABASE %s WITH (FORCE)".formatted(name));
  }

  @Test
  void shouldWaitOnlyOnceForAHostThatDoesNotAnswer() throws Exception {
    // given a first host like a frozen server, whose kernel still accepts connections
    try (var frozen = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String url =
          server.settings(null).url().replace("//", "//127.0.0.1:" + frozen.getLocalPort() + ",");
      try (var pool =
          new ConnectionPool(new PostgresSettings(url + "&sslmode=disable", "skep", "", null))) {
        await(() -> connects(pool));
        // The driver remembers the hosts' states in the whole JVM. If an earlier test has left the
        // server as a standby there, the first connection has tried the frozen host twice.
        assertTrue(drain(frozen) > 0);

        // when
        Thread.sleep(2_500);

        // then
        assertTrue(connects(pool));
        assertEquals(0, drain(frozen));
      }
    }
  }

  /// Closes the connections that wait to be accepted, and returns their number.
  private static int drain(ServerSocket socket) throws IOException {
    socket.setSoTimeout(1);
    for (int count = 0; ; count++) {
      try {
        socket.accept().close();
      } catch (SocketTimeoutException _) {
        return count;
      }
    }
  }

  /// Opens a new connection, and closes it again.
  private static boolean connects(ConnectionPool pool) {
    try {
      pool.discard(pool.take());
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  @Test
  void shouldNameASchemaThatIsMissing() throws Exception {
    restart(new PostgresSettings(server.settings(null).url() + "_not", "skep", "", null));

    archive.open();

    await(() -> archive.problems().contains("to have the schema " + server.schema() + "_not"));
  }

  @Test
  void shouldLeaveAUsersTableWithTheNameOfAnOriginalOneUnchanged() throws Exception {
    // given
    server.execute("CREATE TABLE job(text text); INSERT INTO job VALUES ('Mine')");

    // when
    archive.open();

    // then
    await(() -> archive.problems().contains("the table 'job' to be Skep's"));
    assertEquals(
        1,
        server.number(
            "SELECT count(*) FROM information_schema.columns"
                + " WHERE table_schema = current_schema() AND table_name = 'job'"));

    // when
    server.execute("ALTER TABLE job RENAME TO my_job");

    // then
    await(() -> server.number("SELECT count(to_regclass('job'))") == 1);
  }

  /// Archives an instance with a cause and a note, whose keys follow its own.
  private void moveWithCauseAndNote(long key) throws SQLException {
    String insert = "INSERT INTO %s(id, processInstanceKey) VALUES(%d, %d)";
    archive.execute(insert.formatted("cause", key + 2, key));
    archive.execute(insert.formatted("note", key + 3, key));
    archive.move(archive.instance(key, 1, 2, "a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE MATERIALIZED VIEW note AS SELECT 1",
        "CREATE TYPE note AS ENUM ('A')",
        "CREATE SEQUENCE note_by_id",
        "CREATE TABLE note_other()",
        "CREATE TABLE note(); CREATE TABLE skep_note()"
      })
  void shouldArchiveBesideUsersObjectsWithTheNamesThatAnUpgradeAdds(String note) throws Exception {
    // given the tables of release 0.4, and a user's objects
    archive.move(archive.instance(10, 1, 2, "a"));
    server.execute(
        """
        DROP TABLE cause, note; DROP INDEX incident_by_job; CREATE TABLE incident_by_job(); %s;
        CREATE TABLE cause AS SELECT 20 AS processInstanceKey, 2 AS instanceEnd
        """
            .formatted(note));

    // when
    restart(server.settings(null));
    moveWithCauseAndNote(20);
    moveWithCauseAndNote(30);
    archive.delete(Kind.PROCESS_INSTANCE, 20);
    archive.postgres.handOver(1, List.of()).join();

    // then
    assertEquals(List.of(32L), archive.found(Entity.CAUSE));
    assertEquals(List.of(33L), archive.found(Entity.NOTE));
    assertEquals(1, server.number("SELECT count(*) FROM cause c WHERE c::text = '(20,2)'"));

    // when the name becomes free, then the tables and indexes stay
    server.execute("DROP TABLE cause, incident_by_job");
    restart(server.settings(null));
    assertEquals(List.of(32L), archive.found(Entity.CAUSE));
    assertEquals(List.of(33L), archive.found(Entity.NOTE));
    assertEquals(0, server.number("SELECT count(to_regclass('incident_by_job'))"));
  }

  @Test
  void shouldKeepTheNamesOfItsTablesBesideAUsersCopy() throws Exception {
    // given
    moveWithCauseAndNote(10);
    server.execute("CREATE TABLE skep_note AS SELECT * FROM note");

    // when
    restart(server.settings(null));
    moveWithCauseAndNote(20);

    // then
    assertEquals(2, server.number("SELECT count(*) FROM note"));
    assertEquals(2, server.number("SELECT count(*) FROM cause"));
    assertEquals(1, server.number("SELECT count(*) FROM skep_note"));
  }

  private long tablesWithoutKey() throws SQLException {
    return server.number(
        "SELECT count(*) FROM pg_class c WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace"
            + " AND NOT EXISTS(SELECT 1 FROM pg_constraint WHERE contype = 'p' AND conrelid = c.oid)");
  }

  /// Makes the tables as commit 3511c162 did, with an instance, its variable and flows.
  private void formerTables() throws Exception {
    restart(server.plain(null));
    try (var dump = PostgresOperationTest.class.getResourceAsStream("tables-of-3511c162.sql")) {
      server.execute(new String(dump.readAllBytes(), UTF_8));
    }
    server.execute(
        """
        INSERT INTO process_instance(processInstanceKey, instanceEnd, onPartition, startDate, endDate)
          VALUES (10, 2, 1, 1, 2), (11, 2, 1, 1, 2);
        INSERT INTO variable(variableKey, instanceEnd, onPartition, processInstanceKey) VALUES (12, 2, 1, 10);
        INSERT INTO sequence_flow(id, instanceEnd, onPartition, processInstanceKey)
          VALUES (10, 2, 1, 10), (11, 2, 1, 10), (11, 2, 1, 11)
        """);
  }

  @Test
  void shouldGivePrimaryKeysToFormerTablesSoThatTheyCanBePublished() throws Exception {
    // given
    formerTables();
    server.execute(
        "CREATE PUBLICATION %s FOR TABLE process_instance, variable, sequence_flow, decision_instance"
            .formatted(server.schema()));
    assertThrows(SQLException.class, () -> server.execute("DELETE FROM variable"));

    // when
    archive.open();

    // then
    await(() -> tablesWithoutKey() == 0);
    assertEquals(List.of(12L), archive.found(Entity.VARIABLE));
    assertEquals(3, archive.found(Entity.SEQUENCE_FLOW).size());
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    archive.move(archive.instance(20, 1, 2, "a"));
    assertEquals(List.of(11L, 20L), archive.found(INSTANCE));
    assertEquals("", archive.problems());
    server.execute("DROP PUBLICATION " + server.schema());
  }

  @Test
  void shouldFindTheUserTasksOfFormerTablesAmongTasks() throws Exception {
    formerTables();
    server.execute(
        "INSERT INTO user_task(userTaskKey, instanceEnd, onPartition, processInstanceKey, state)"
            + " VALUES (13, 2, 1, 10, 'COMPLETED')");

    archive.open();

    await(() -> tablesWithoutKey() == 0);
    assertEquals(List.of(13L), archive.found(Entity.TASK));
  }

  @Test
  void shouldLoseNoRowOfATableThatCannotHaveAPrimaryKey() throws Exception {
    // given
    formerTables();
    server.execute("INSERT INTO variable SELECT * FROM variable");

    // when
    archive.open();

    // then
    await(() -> archive.problems().contains("cannot add primary keys"));
    assertEquals(1, tablesWithoutKey());
    archive.move(archive.instance(20, 1, 2, "a"));
    assertEquals(List.of(12L, 12L, 21L), archive.found(Entity.VARIABLE));
  }

  @Test
  void shouldMakeNewTablesWithPrimaryKeys() throws Exception {
    archive.move(archive.instance(10, 1, 2, "a"));

    assertEquals(0, tablesWithoutKey());
  }

  @Test
  void shouldReportAProblemWhileOldInstancesCannotBeDeleted() throws Exception {
    // given
    restart(server.plain(null));
    archive.move(archive.instance(10, 1, 2, "a"));
    server.execute("CREATE TABLE audit AS SELECT processInstanceKey FROM process_instance");
    server.execute(
        "ALTER TABLE audit ADD FOREIGN KEY (processInstanceKey) REFERENCES process_instance");

    // when
    restart(server.plain(Duration.ofDays(1)));
    archive.open();

    // then
    await(() -> archive.problems().contains("cannot delete old instances in PostgreSQL"));
    server.execute("DROP TABLE audit");
    await(() -> archive.problems().isEmpty());
    assertEquals(List.of(), archive.found(INSTANCE));
  }

  private long waitingStatements() throws SQLException {
    return server.number(
        "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'variable'::regclass");
  }

  /// Has a search wait in the server until it is cancelled or its time is over.
  private void assertEndsInTheServer(Cancellation cancellation, boolean isCancelled)
      throws Exception {
    archive.move(archive.instance(10, 1, 2, "a"));
    try (Connection other = server.connect();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("LOCK TABLE variable");
      var search =
          new FutureTask<>(() -> archive.search(1, Archive.all(Entity.VARIABLE), cancellation));
      Thread.ofPlatform().start(search);
      if (isCancelled) {
        await(() -> waitingStatements() == 1);
        cancellation.cancel();
      }
      Throwable thrown = assertThrows(ExecutionException.class, search::get).getCause();
      String reason = assertInstanceOf(HistoryException.class, thrown).getMessage();
      assertTrue(reason.contains(isCancelled ? "user request" : "statement timeout"), reason);
      assertEquals(0, waitingStatements());
    }
    assertEquals(List.of(11L), archive.found(Entity.VARIABLE));
  }

  @Test
  void shouldEndASearchThatIsCancelled() throws Exception {
    assertEndsInTheServer(new Cancellation(), true);
  }

  @Test
  void shouldHaveTheServerEndASearchAtItsDeadline() throws Exception {
    assertEndsInTheServer(new Cancellation(1_000), false);
  }

  @Test
  void shouldFetchNoMoreThanAPageHasRoomFor() throws Exception {
    // given
    archive.execute("UPDATE progress SET position = 3 WHERE id = 2");
    assertEquals(List.of(), archive.found(INSTANCE));
    server.execute(
        "INSERT INTO variable(variableKey, instanceEnd, onPartition, processInstanceKey, value)"
            + " SELECT i, 2, 1, 1, repeat('a', 1000000) FROM generate_series(1, 100) i");
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    // when
    Hits page = archive.search(1, Archive.all(Entity.VARIABLE), Cancellation.NEVER);

    // then
    assertTrue(page.isCut());
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(bytes < 30_000_000, bytes + " bytes");
  }

  @Test
  void shouldCloseTheConnectionsThatABurstOfSearchesHasOpened() throws Exception {
    // given a pool that looks for idle connections more often than every 30 seconds
    System.setProperty(HOUSEKEEPING_MS, "500");
    try {
      archive.move(archive.instance(10, 1, 2, "a"));
    } finally {
      System.clearProperty(HOUSEKEEPING_MS);
    }
    var searches = new ArrayList<FutureTask<List<Long>>>();
    try (Connection other = server.connect();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("LOCK TABLE variable");
      for (int i = 0; i < 3; i++) {
        searches.add(new FutureTask<>(() -> archive.found(Entity.VARIABLE)));
        Thread.ofPlatform().start(searches.getLast());
      }
      await(() -> waitingStatements() == 3);
      await(() -> server.connections() == 3);
    }

    // when
    for (var search : searches) assertEquals(List.of(11L), search.get());

    // then
    await(() -> server.connections() <= 1);
    assertEquals(List.of(11L), archive.found(Entity.VARIABLE));
  }

  @Test
  @EnabledIfSystemProperty(named = PostgresServer.POOLER_PORT, matches = "\\d+")
  void shouldLeaveNothingInTheSessionsOfAPooler() throws Exception {
    // given
    restart(server.pooled());
    archive.open();

    // when
    try (var other = new Archive(directory.resolve("2.db"), server.pooled())) {
      for (int i = 1; i <= 12; i++) {
        Archive one = i % 2 == 0 ? archive : other;
        one.move(one.instance(10L * i, 1, 2, "a"));
        assertEquals(i, one.found(Entity.VARIABLE).size());
      }
    }

    // then
    assertEquals(12, server.number("SELECT count(*) FROM variable"));
    String url = PostgresUrl.of(server.pooled().url()).rest() + "?prepareThreshold=0";
    try (Connection next = DriverManager.getConnection(url, "skep", "");
        Statement statement = next.createStatement();
        ResultSet left =
            statement.executeQuery(
                "SELECT name FROM pg_prepared_statements UNION ALL SELECT name FROM pg_settings"
                    + " WHERE name ~ 'timeout|search_path|jit' AND source = 'session' AND setting <> reset_val")) {
      assertEquals("", left.next() ? left.getString(1) : "");
    }
  }

  @Test
  @EnabledIfSystemProperty(named = PostgresServer.POOLER_PORT, matches = "\\d+")
  void shouldEndASearchThatIsCancelledThroughAPooler() throws Exception {
    restart(server.pooled());

    assertEndsInTheServer(new Cancellation(), true);
  }
}
