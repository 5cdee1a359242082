package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.Archive.await;
import static io.skep.adapter.history.postgres.TimeRange.DAY_MS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A large value is stored once, behind a view with the name of its table.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedValuesTest {
  private static final String LARGE = "\1\\\"{,ü\t".repeat(SharedValues.LEAST_CHARS);
  private static final String TABLE = "skep_variable";
  private static final String VALUES = "skep_variable_shared";
  private static final String USES = "skep_variable_shared_use";

  /// Its periods are days.
  private static final Duration KEEP_FOR = Duration.ofDays(24);

  private final long todayMs = System.currentTimeMillis() / DAY_MS * DAY_MS;

  @TempDir private Path directory;
  private PostgresServer server;
  private Archive archive;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    archive = new Archive(directory.resolve("1.db"), server.settings(KEEP_FOR));
  }

  @AfterEach
  void close() throws Exception {
    archive.close();
    server.close();
  }

  private void restart(PostgresSettings settings) throws Exception {
    archive.close();
    archive = new Archive(directory.resolve("1.db"), settings);
  }

  /// Writes an instance with the large value into the files.
  private ArchiveBatch.Instance instance(long key, long root, long endMs) throws SQLException {
    ArchiveBatch.Instance instance = archive.instance(key, 1, endMs, LARGE);
    archive.execute(
        "UPDATE process_instance SET rootProcessInstanceKey = %d WHERE id = %d"
            .formatted(root, key));
    return instance;
  }

  private long rows(String table) throws SQLException {
    return server.number("SELECT count(*) FROM " + table);
  }

  private boolean isView(String name) throws SQLException {
    return rows("pg_class WHERE relkind = 'v' AND oid = '%s'::regclass".formatted(name)) == 1;
  }

  /// Asserts that searches and SQL find this many variables with the whole value.
  private void assertWhole(int count) throws SQLException {
    assertEquals(count, rows("variable WHERE value = '%s'".formatted(TextForm.write(LARGE))));
    assertEquals(
        count,
        archive.search(1, Archive.all(Entity.VARIABLE), Cancellation.NEVER).hits().stream()
            .filter(hit -> LARGE.equals(VariableFields.VALUE.of(hit)))
            .count());
  }

  @Test
  void shouldDeleteAValueWithItsLastUseAndShareNoneBetweenRoots() throws Exception {
    // given
    archive.startSharing();
    archive.move(instance(10, 10, todayMs), instance(20, 20, todayMs));
    archive.move(instance(110, 10, todayMs), instance(210, 10, todayMs - DAY_MS));
    assertEquals(2, rows(VALUES));

    // when
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    archive.delete(Kind.PROCESS_INSTANCE, 210);

    // then
    assertWhole(2);

    // when
    archive.delete(Kind.PROCESS_INSTANCE, 110);

    // then
    assertEquals(1, rows(VALUES));
    assertWhole(1);

    // when an instance ends again without the value, after a restore
    archive.move(archive.instance(20, 1, todayMs + 1, "small"));

    // then
    assertEquals(0, rows(VALUES) + rows(USES));
  }

  @Test
  void shouldPurgeMoreValuesThanAreWrittenOrDeletedAtOnce() throws Exception {
    // given
    archive.startSharing();
    ArchiveBatch.Instance many = instance(10, 10, todayMs);
    archive.execute(
        "WITH RECURSIVE n(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM n WHERE i < 1599)"
            + " INSERT INTO variable(id, processInstanceKey, name, value)"
            + " SELECT i, 10, 'v' || i, hex(zeroblob(2000)) || i FROM n");
    archive.move(many, instance(20, 20, todayMs + 1));
    assertEquals(1_500, rows("variable WHERE value = repeat('0', 4000) || variableKey"));

    // when
    archive.delete(Kind.ENDED_BY, todayMs);

    // then
    assertEquals(1, rows(VALUES));
    assertEquals(1, rows(USES));
    assertWhole(1);
  }

  @Test
  void shouldDeleteTheValuesOfADroppedPeriodButNotThoseOfItsKeptInstances() throws Exception {
    // given
    var old = new TimeRange(todayMs - 30 * DAY_MS, todayMs - 29 * DAY_MS);
    restart(server.settings(Duration.ofDays(48)));
    archive.startSharing();
    archive.instance(20, 1, 0, "runs");
    archive.move(instance(10, 10, old.fromMs()), instance(120, 20, old.fromMs()));
    assertEquals(0, rows(TABLE + "_other"));

    // when
    restart(server.settings(KEEP_FOR));
    archive.open();

    // then
    await(() -> rows(VALUES) == 1);
    assertEquals(1, rows(TABLE + "_other"));
    assertEquals(1, rows(USES));
    assertWhole(1);
  }

  @Test
  void shouldNotReadTheValuesOfInstancesThatAnErasureHasSelected() throws Exception {
    // given
    archive.startSharing();
    archive.move(instance(10, 10, todayMs), instance(20, 20, todayMs), instance(30, 30, todayMs));
    Condition others =
        Condition.all(
            Condition.compare(VariableFields.PROCESS_INSTANCE_KEY, Operator.NOT_IN, 10L, 20L),
            VariableFields.VALUE.compare(Operator.LIKE, "*ü*"));

    try (Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      var dialect = new PostgresDialect(TableNames.read(connection));

      // when
      Statements.query(
          connection,
          SearchSql.of(dialect, Entity.VARIABLE, others).total(10),
          row -> assertEquals(1, row.getLong(1)));

      // then
      String reads = "SELECT seq_scan + idx_scan FROM pg_stat_xact_user_tables WHERE relid = ";
      assertEquals(1, Statements.number(connection, reads + "'" + VALUES + "'::regclass"));
    }
  }

  @Test
  void shouldKeepAValueThatGetsAUseWhileItsLastOneIsDeleted() throws Exception {
    whileOpen(this::use, this::release);

    assertEquals(1, rows(VALUES + " JOIN " + USES + " USING (valueHash)"));
  }

  @Test
  void shouldStoreAValueAgainThatIsDeletedWhileItGetsAUse() throws Exception {
    whileOpen(this::release, this::use);

    assertEquals(1, rows(VALUES + " JOIN " + USES + " USING (valueHash)"));
  }

  private void use(Connection connection) throws SQLException {
    var values = new SharedValues(connection, TABLE);
    values.add(LARGE, 10, 110, todayMs);
    values.flush();
  }

  private void release(Connection connection) throws SQLException {
    assertTrue(new SharedValues(connection, TABLE).release("processInstanceKey = ", 10L));
  }

  /// Runs two transactions on a value whose only instance is gone. The second waits for the first.
  private void whileOpen(PostgresConnections.Change first, PostgresConnections.Change second)
      throws Exception {
    archive.startSharing();
    archive.move(instance(10, 10, todayMs));
    server.execute("DELETE FROM process_instance; DELETE FROM variable");
    try (Connection one = server.connect();
        Connection other = server.connect()) {
      one.setAutoCommit(false);
      other.setAutoCommit(false);
      first.make(one);
      Callable<Boolean> work =
          () -> {
            second.make(other);
            other.commit();
            return true;
          };
      var waiting = new FutureTask<>(work);
      Thread.ofPlatform().start(waiting);
      await(() -> waiting.isDone() || rows("pg_locks WHERE NOT granted") > 0);
      one.commit();
      assertTrue(waiting.get());
    }
  }

  @Test
  void shouldConvertAfterTheUpgradeWithoutRewritingAndKeepGrantsAndIndexes() throws Exception {
    // given
    String reader = server.schema() + "_reader";
    archive.move(instance(10, 10, todayMs));
    server.execute(
        """
        CREATE ROLE %1$s; GRANT USAGE ON SCHEMA %2$s TO %1$s; GRANT SELECT ON variable TO %1$s;
        CREATE INDEX mine ON variable(scopeKey); CREATE TABLE former AS TABLE variable;
        CREATE TABLE files AS SELECT relfilenode FROM pg_class WHERE relnamespace = '%2$s'::regnamespace
        """
            .formatted(reader, server.schema()));
    archive.move(instance(110, 10, todayMs));
    assertFalse(isView("variable") || isView("variable_value"));

    // when
    archive.startSharing();
    archive.move(instance(210, 10, todayMs), instance(310, 10, todayMs + DAY_MS));
    long indexes = rows("pg_indexes WHERE schemaname = current_schema()");
    restart(server.settings(KEEP_FOR));

    // then
    assertWhole(4);
    assertEquals(1, rows(VALUES));
    assertEquals(0, rows("files WHERE relfilenode NOT IN (SELECT relfilenode FROM pg_class)"));
    assertEquals(indexes, rows("pg_indexes WHERE schemaname = current_schema()"));
    assertEquals(1, rows("pg_index WHERE indexrelid = 'mine'::regclass AND indisvalid"));
    assertEquals(1, rows("(TABLE former INTERSECT TABLE variable) same"));
    server.execute(
        "SET ROLE %1$s; TABLE variable; TABLE %2$s; RESET ROLE; DROP OWNED BY %1$s; DROP ROLE %1$s"
            .formatted(reader, VALUES));
  }

  @Test
  void shouldConvertThePlainTablesOfAnEarlierReleaseOnceTheyArePartitioned() throws Exception {
    // given
    try (var dump = SharedValuesTest.class.getResourceAsStream("tables-of-3511c162.sql")) {
      server.execute(new String(dump.readAllBytes(), UTF_8));
    }
    archive.startSharing();
    archive.move(instance(10, 10, todayMs));
    assertFalse(isView("variable"));

    // when
    archive.open();
    await(() -> server.number("SELECT to_regclass('variable_other')::oid") != 0);
    restart(server.settings(KEEP_FOR));
    archive.startSharing();
    archive.move(instance(110, 10, todayMs), instance(210, 10, todayMs));

    // then
    assertEquals(1, rows(VALUES));
    assertWhole(3);
  }

  @Test
  void shouldNoticeThatAnotherBrokerHasConvertedTheTables() throws Exception {
    // given
    archive.move(archive.instance(20, 1, todayMs, "small"));
    ArchiveBatch.Instance moved = instance(10, 10, todayMs);

    // when
    try (var other = new Archive(directory.resolve("1.db"), server.settings(KEEP_FOR))) {
      other.startSharing();
      other.move(moved);
    }

    // then
    assertWhole(1);
    archive.delete(Kind.PROCESS_INSTANCE, 10);
    assertEquals(0, rows(VALUES));
  }

  @Test
  void shouldShowAColumnThatALaterReleaseAdds() throws Exception {
    // given
    archive.move(instance(10, 10, todayMs));
    server.execute("ALTER TABLE variable DROP COLUMN createdByKey");
    archive.startSharing();
    archive.delete(Kind.PROCESS_INSTANCE, 4711);
    assertTrue(isView("variable"));

    // when
    restart(server.settings(KEEP_FOR));

    // then
    assertWhole(1);
    assertEquals(1, rows("variable WHERE createdByKey IS NULL"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE VIEW mine AS SELECT name, value FROM variable",
        "CREATE VIEW mine AS TABLE variable_other",
        "CREATE INDEX ON variable(md5(value))",
        "CREATE TRIGGER mine BEFORE UPDATE ON variable FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()",
        "ALTER TABLE variable ENABLE ROW LEVEL SECURITY",
        "GRANT SELECT(name) ON variable TO PUBLIC",
        "CREATE PUBLICATION %s FOR TABLE variable"
      })
  void shouldKeepWholeValuesInATableThatAUserDependsOn(String statement) throws Exception {
    // given
    archive.move(instance(10, 10, todayMs));
    server.execute(statement.replace("%s", server.schema()));

    // when
    archive.startSharing();
    archive.move(instance(110, 10, todayMs));

    // then
    server.execute("DROP PUBLICATION IF EXISTS " + server.schema());
    assertFalse(isView("variable"));
    assertWhole(2);
    assertEquals(List.of(10L, 110L), archive.found(Entity.PROCESS_INSTANCE));
  }
}
