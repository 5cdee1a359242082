package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.Archive.await;
import static io.skep.adapter.history.postgres.TimeRange.DAY_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.view.Entity;
import io.skep.port.out.SystemTime;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Tables are partitioned by time, expire by partition, and are converted if they are plain.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PostgresPartitionsTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  /// Its periods are days.
  private static final Duration KEEP_FOR = Duration.ofDays(24);

  private final long todayMs = System.currentTimeMillis() / DAY_MS * DAY_MS;
  private final TimeRange today = new TimeRange(todayMs, todayMs + DAY_MS);

  @TempDir private Path directory;
  private PostgresServer server;
  private Archive archive;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    archive = new Archive(directory.resolve("1.db"), settings("skep", 0));
  }

  @AfterEach
  void close() throws Exception {
    archive.close();
    server.close();
  }

  private PostgresSettings settings(String user, long largeBytes) {
    return new PostgresSettings(server.settings(null).url(), user, "", KEEP_FOR, true, largeBytes);
  }

  private void restart(PostgresSettings settings) throws Exception {
    archive.close();
    archive = new Archive(directory.resolve("1.db"), settings);
  }

  private boolean exists(String table) throws SQLException {
    return server.number("SELECT to_regclass('%s')::oid".formatted(table)) != 0;
  }

  private long rows(String table) throws SQLException {
    return server.number("SELECT count(*) FROM " + table);
  }

  /// Runs one round of a broker's maintenance. Returns the time before which it would delete rows.
  private static long expire(PostgresSettings settings, long endMs) throws SQLException {
    try (var connections = new PostgresConnections(settings)) {
      return new TablePartitions(connections, settings, new SystemTime()).expire(endMs);
    }
  }

  private void awaitDrop(long endMs) throws Exception {
    await(
        () -> {
          expire(settings("skep", 0), endMs);
          return !exists(today.partitionOf("variable"));
        });
  }

  @Test
  void shouldDropAnExpiredPeriodButKeepCalledInstancesAsLongAsTheirRoots() throws Exception {
    // given
    archive.instance(10, 1, 0, "runs");
    ArchiveBatch.Instance[] ended = {
      archive.instance(20, 1, today.toMs() + 5, "young"),
      archive.instance(30, 1, todayMs + 9, "old"),
      archive.instance(110, 1, todayMs, "child"),
      archive.instance(120, 1, todayMs, "child"),
      archive.instance(130, 1, todayMs, "child")
    };
    archive.execute("UPDATE process_instance SET rootProcessInstanceKey = id - 100 WHERE id > 100");
    archive.move(ended);
    archive.execute("INSERT INTO audit_log(id, timestamp) VALUES(1, %d)".formatted(todayMs - 1));
    archive.move(1, new ArchiveBatch(List.of(), List.of(), List.of(1L))).join();
    assertEquals(0, rows("audit_log_other") + rows("variable_other"));

    // when all but the last millisecond has expired, then only small periods lose rows
    long lastMs = today.toMs() - 1;
    await(() -> expire(settings("skep", 0), lastMs) == todayMs);
    assertEquals(lastMs, expire(settings("skep", PostgresSettings.LARGE_BYTES), lastMs));
    assertEquals(4, rows(today.partitionOf("variable")));

    // when
    awaitDrop(today.toMs());

    // then
    assertEquals(List.of(20L, 110L, 120L), archive.found(INSTANCE));
    assertEquals(List.of(21L, 111L, 121L), archive.found(Entity.VARIABLE));
    assertEquals(0, rows("audit_log"));
    archive.move(archive.instance(120, 1, todayMs, "child"));
    archive.delete(Kind.PROCESS_INSTANCE, 110);
    assertEquals(List.of(21L, 121L), archive.found(Entity.VARIABLE));
  }

  @Test
  void shouldExpireTheCausesOfAPeriodThatAnEarlierReleaseHasAdded() throws Exception {
    // given
    archive.instance(10, 1, 0, "runs");
    ArchiveBatch.Instance[] ended = {
      archive.instance(20, 1, today.toMs(), "young"),
      archive.instance(30, 1, todayMs, "old"),
      archive.instance(110, 1, todayMs, "child")
    };
    archive.execute("UPDATE process_instance SET rootProcessInstanceKey = 10 WHERE id = 110");
    archive.execute(
        "INSERT INTO cause(id, processInstanceKey) SELECT id + 2, id FROM process_instance");
    archive.move(archive.instance(40, 1, todayMs, "first"));
    server.execute("DROP TABLE " + today.partitionOf("cause"));
    archive.move(ended);
    assertEquals(2, rows("cause_other"));

    // when
    awaitDrop(today.toMs());

    // then
    assertEquals(List.of(22L, 112L), archive.found(Entity.CAUSE));
  }

  @Test
  void shouldKeepTheCausesOfAPeriodThatGetsAnInstanceWhileItIsDropped() throws Exception {
    // given an empty period, whose causes have no partition
    archive.move(archive.instance(10, 1, todayMs, "a"));
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    server.execute(
        """
        DROP TABLE %s;
        INSERT INTO cause(causeKey, processInstanceKey, instanceEnd, onPartition) VALUES(22, 20, %d, 1);
        CREATE PUBLICATION %s FOR TABLE variable WITH (publish_via_partition_root)
        """
            .formatted(today.partitionOf("cause"), todayMs, server.schema()));

    // when
    try (Connection writer = server.connect();
        Statement insert = writer.createStatement();
        Connection dropper = server.connect()) {
      writer.setAutoCommit(false);
      dropper.setAutoCommit(false);
      insert.execute(
          "INSERT INTO process_instance(processInstanceKey, instanceEnd, onPartition) VALUES(20, %d, 1)"
              .formatted(todayMs));
      var drop = new FutureTask<>(() -> dropAndCommit(dropper));
      Thread.ofPlatform().start(drop);
      String waiting = "pg_locks WHERE NOT granted AND relation = 'process_instance'::regclass";
      await(() -> rows(waiting) > 0);
      writer.commit();

      // then
      assertFalse(drop.get());
    }
    server.execute("DROP PUBLICATION " + server.schema());
    assertEquals(1, rows("cause"));
  }

  private boolean dropAndCommit(Connection connection) throws SQLException {
    boolean isDropped =
        new PartitionDrop(connection, TableNames.read(connection), today).run(today.toMs(), true);
    connection.commit();
    return isDropped;
  }

  @Test
  void shouldAddPeriodsAfterAnEarlierReleaseHasConvertedAllTablesButCauses() throws Exception {
    // given
    archive.move(archive.instance(10, 1, todayMs - 1, "a"));
    server.execute(
        "CREATE TABLE plain(LIKE cause); DROP TABLE cause; ALTER TABLE plain RENAME TO cause");
    archive.execute("INSERT INTO cause(id, processInstanceKey) VALUES(22, 20)");

    // when
    archive.move(archive.instance(20, 1, todayMs, "a"));

    // then
    assertEquals(0, rows("variable_other"));
    assertEquals(1, rows("cause"));
    awaitDrop(today.toMs());
    assertEquals(0, rows("cause"));
  }

  @Test
  void shouldLeaveRowsToBeDeletedWhereAPeriodCannotBeDropped() throws Exception {
    // given
    archive.move(archive.instance(10, 1, todayMs, "a"));
    PostgresSettings settings = settings("skep", 0);
    String name = server.schema();

    // when the tables are published, then
    server.execute(
        "CREATE PUBLICATION %s FOR TABLE variable WITH (publish_via_partition_root)"
            .formatted(name));
    assertEquals(today.toMs(), expire(settings, today.toMs()));
    assertEquals(1, rows("variable"));
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    server.execute("DROP PUBLICATION " + name);

    // when too many called instances wait for their root, then
    server.execute(
        ("INSERT INTO process_instance(processInstanceKey, instanceEnd, onPartition, rootProcessInstanceKey)"
                + " SELECT i, %d, 1, 1 FROM generate_series(100, %d) i")
            .formatted(todayMs, 100 + PartitionDrop.MOST_COPIED));
    assertEquals(todayMs, expire(settings, today.toMs()));
    assertEquals(today.toMs() + DAY_MS, expire(settings, today.toMs() + DAY_MS));
    assertTrue(exists(today.partitionOf("variable")));

    // when the user does not own the tables, then
    server.execute(
        ("CREATE ROLE %1$s LOGIN; GRANT USAGE ON SCHEMA %1$s TO %1$s;"
                + " GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %1$s TO %1$s")
            .formatted(name));
    assertEquals(today.toMs(), expire(settings(name, 0), today.toMs()));
    restart(settings(name, 0));
    archive.move(archive.instance(20, 1, today.toMs(), "a"));
    assertEquals(1, rows("variable_other"));
    assertEquals(List.of(21L), archive.found(Entity.VARIABLE));
  }

  /// As the release before the partitions leaves them.
  private void plainTables() throws Exception {
    restart(server.plain(null));
    archive.move(archive.instance(10, 1, 2, "a"));
  }

  /// One round of a broker that has just started, after the lease of any other has run out.
  private List<String> convert(PostgresSettings settings) throws SQLException {
    if (exists(TableConversion.LEASE))
      server.execute("UPDATE %s SET until = '-infinity'".formatted(TableConversion.LEASE));
    return attempt(settings);
  }

  private static List<String> attempt(PostgresSettings settings) throws SQLException {
    try (var connections = new PostgresConnections(settings)) {
      var conversion = new TableConversion(connections, settings, new SystemTime());
      try {
        conversion.run();
      } catch (SQLException e) {
        if (!TableChanges.isPassing(e)) throw e;
      }
      return conversion.obstacles();
    }
  }

  private void awaitConversion(PostgresSettings settings) throws Exception {
    await(
        () -> {
          assertEquals(List.of(), convert(settings));
          return exists("variable_other");
        });
  }

  private String awaitObstacles(PostgresSettings settings) throws Exception {
    var found = new ArrayList<String>();
    await(() -> found.addAll(convert(settings)));
    assertFalse(exists("variable_other"));
    return String.join("; ", found);
  }

  @Test
  void shouldConvertPlainTablesWithoutCopyingWhileSeveralBrokersTry() throws Exception {
    // given
    plainTables();
    String name = server.schema();
    server.execute(
        ("CREATE ROLE %1$s; GRANT SELECT ON variable TO %1$s; CREATE INDEX mine ON variable(scopeKey);"
                + " ALTER DEFAULT PRIVILEGES IN SCHEMA %1$s GRANT SELECT ON TABLES TO %1$s")
            .formatted(name));
    long file = server.number("SELECT pg_relation_filenode('variable')");
    long index = server.number("SELECT pg_relation_filenode('variable_by_value')");

    // when
    var brokers = new ArrayList<FutureTask<List<String>>>();
    for (int i = 0; i < 3; i++) {
      brokers.add(new FutureTask<>(() -> attempt(settings("skep", 0))));
      Thread.ofPlatform().start(brokers.getLast());
    }
    archive.move(archive.instance(20, 1, todayMs, "a"));
    assertEquals(List.of(11L, 21L), archive.found(Entity.VARIABLE));
    for (var broker : brokers) assertEquals(List.of(), broker.get());
    awaitConversion(settings("skep", 0));

    // then
    assertEquals(2, rows("variable WHERE pg_relation_filenode(tableoid) = " + file));
    assertEquals(
        1,
        rows(
            "pg_partition_tree('variable_by_value') WHERE pg_relation_filenode(relid) = " + index));
    assertEquals(3, rows("pg_partition_tree('mine')"));
    String readable =
        "pg_partition_tree('%s') WHERE has_table_privilege('" + name + "', relid, 'SELECT')";
    assertEquals(3, rows(readable.formatted("variable")));
    assertEquals(0, rows(readable.formatted("job")));
    assertFalse(exists(TableConversion.LEASE));
    archive.move(
        archive.instance(10, 1, 2, "a"), archive.instance(30, 1, todayMs + 30 * DAY_MS, "a"));
    assertEquals(List.of(11L, 21L, 31L), archive.found(Entity.VARIABLE));
    assertEquals(0, rows("variable_other"));

    // and when the oldest partition has expired
    await(
        () -> {
          expire(settings("skep", 0), todayMs + 10 * DAY_MS);
          return rows("variable") == 1;
        });
  }

  @Test
  void shouldConvertAndExpireBesideAUsersTableWithTheNameOfANewOne() throws Exception {
    // given a user's table with Skep's time column, and a view that would prevent its conversion
    server.execute(
        "CREATE TABLE cause AS SELECT 5 AS instanceEnd; CREATE VIEW why AS SELECT * FROM cause");
    archive.execute("INSERT INTO cause(id, processInstanceKey) VALUES(12, 10), (22, 20)");
    plainTables();

    // when
    awaitConversion(settings("skep", 0));
    archive.move(archive.instance(20, 1, todayMs + 30 * DAY_MS, "a"));
    assertEquals(2, rows("skep_cause"));
    await(
        () -> {
          expire(settings("skep", 0), todayMs + 10 * DAY_MS);
          return rows("variable") == 1;
        });

    // then
    assertEquals(List.of(22L), archive.found(Entity.CAUSE));
    assertEquals(0, rows("skep_cause_other"));
    assertEquals(1, rows("why"));
    assertFalse(exists("cause_other"));
  }

  @Test
  void shouldContinueAConversionThatWasInterruptedWhileItBuiltAnIndex() throws Exception {
    // given a build that waits for a writer
    plainTables();
    String building =
        " FROM pg_stat_progress_create_index WHERE relid = 'variable'::regclass AND phase LIKE 'waiting for writers%'";
    try (Connection other = server.connect();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("LOCK TABLE variable IN ROW EXCLUSIVE MODE");
      var killed = new ArrayList<FutureTask<List<String>>>();
      await(
          () -> {
            if (killed.isEmpty() || killed.getLast().isDone()) {
              killed.add(new FutureTask<>(() -> convert(settings("skep", 0))));
              Thread.ofPlatform().start(killed.getLast());
            }
            return server.number("SELECT count(*)" + building) == 1;
          });
      archive.move(archive.instance(20, 1, 2, "a"));
      server.execute("SELECT pg_terminate_backend(pid)" + building);
      killed.getLast().get();
    }
    assertEquals(1, rows("pg_index WHERE indrelid = 'variable'::regclass AND NOT indisvalid"));

    // when, through PgBouncer if there is one
    boolean isPooled = System.getProperty(PostgresServer.POOLER_PORT) != null;
    awaitConversion(isPooled ? server.pooled() : settings("skep", 0));

    // then
    assertEquals(List.of(11L, 21L), archive.found(Entity.VARIABLE));
    assertThrows(
        SQLException.class, () -> server.execute("INSERT INTO variable SELECT * FROM variable"));
  }

  @Test
  void shouldLeaveTablesPlainThatUsersDependOn() throws Exception {
    // given what a killed conversion has left
    plainTables();
    String name = server.schema();
    server.execute(
        ("CREATE TABLE %s(until timestamptz); CREATE UNIQUE INDEX job_new_key ON job(jobKey);"
                + " ALTER TABLE variable ADD CONSTRAINT skep_before_5 CHECK (instanceEnd < 5)")
            .formatted(TableConversion.LEASE));

    // when, then
    server.execute(
        """
        CREATE VIEW report AS SELECT * FROM variable;
        CREATE TABLE remark(key bigint REFERENCES process_instance);
        ALTER TABLE incident ENABLE ROW LEVEL SECURITY
        """);
    assertEquals(
        "constraint remark_key_fkey on table remark depends on process_instance; incident has row security; view report depends on variable",
        awaitObstacles(settings("skep", 0)));
    await(() -> !convert(settings("skep", 0)).isEmpty() && !exists(TableConversion.LEASE));
    assertFalse(exists("job_new_key"));
    archive.move(archive.instance(20, 1, todayMs, "a"));
    assertEquals(2, rows("report"));

    server.execute("CREATE PUBLICATION %s FOR TABLE job".formatted(name));
    assertEquals("the publication " + name + " has them", awaitObstacles(settings("skep", 0)));
    server.execute("DROP PUBLICATION " + name);

    server.execute(
        ("CREATE ROLE %1$s LOGIN; GRANT USAGE ON SCHEMA %1$s TO %1$s;"
                + " GRANT ALL ON ALL TABLES IN SCHEMA %1$s TO %1$s")
            .formatted(name));
    assertEquals(TableConversion.NOT_OWNER, awaitObstacles(settings(name, 0)));
  }
}
