package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.PartitionCatalog.INSTANCES;
import static io.skep.adapter.history.postgres.PostgresConnections.LONG_MS;
import static io.skep.adapter.history.postgres.PostgresConnections.SHORT_MS;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import io.skep.port.out.Clock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts the archive's plain tables to partitioned tables without copying rows: each plain table
/// becomes the oldest partition of a new table with its name.
///
/// The long steps block neither searches nor moves: they build the index of the new primary key,
/// and validate a constraint that all rows end before a time. One short transaction then replaces
/// all tables. Each step checks in the catalog whether it is done, so any broker can continue.
final class TableConversion {
  private static final Logger LOG = LoggerFactory.getLogger(TableConversion.class);

  static final String NOT_OWNER =
      "the database user does not own the tables, or may not create tables";

  /// The lease table, which names the converting broker and exists only during the conversion. An
  /// index is built outside a transaction, where a pooler would lose a lock.
  static final String LEASE = "skep_partitioning";

  /// The prefix of the constraint's name, which ends with the constraint's time.
  private static final String BOUND = "skep_before_";

  private static final String NEW_KEY = "_new_key";

  /// How far ahead the constraint's time is. Moves fail from then on until the conversion ends.
  private static final long LEAD_MS = 7 * TimeRange.DAY_MS;

  /// Finds user objects on a table, which would stay with the old partition and miss all new rows.
  private static final String OBSTACLES =
      """
      SELECT relname || ' ' || why FROM t, LATERAL (VALUES
        (relkind <> 'r' OR relispartition, 'is not a plain table'),
        (relrowsecurity, 'has row security'),
        (relreplident <> 'd', 'has a replica identity'),
        (reltablespace <> 0, 'has a tablespace'),
        (EXISTS(SELECT 1 FROM pg_attribute WHERE attrelid = t.oid AND attacl <> '{}'), 'has grants on columns'),
        (NOT EXISTS(SELECT 1 FROM pg_index WHERE indrelid = t.oid AND indisprimary), 'has no primary key')
      ) v(holds, why) WHERE holds
      UNION SELECT replace(pg_describe_object(d.classid, d.objid, 0), 'rule _RETURN on ', '') || ' depends on ' || t.relname
      FROM t JOIN pg_depend d ON (d.refclassid, d.refobjid) IN (('pg_class'::regclass, t.oid), ('pg_type'::regclass, t.reltype))
      WHERE d.deptype <> 'i' AND d.classid NOT IN ('pg_attrdef'::regclass, 'pg_statistic_ext'::regclass)
        AND NOT EXISTS(SELECT 1 FROM pg_index i WHERE d.classid = 'pg_class'::regclass AND i.indexrelid = d.objid
          AND (NOT i.indisunique OR i.indexrelid = to_regclass(t.relname || '_new_key')))
        AND NOT EXISTS(SELECT 1 FROM pg_constraint c WHERE d.classid = 'pg_constraint'::regclass AND c.oid = d.objid
          AND c.contype IN ('p', 'c', 'n'))
      ORDER BY 1 LIMIT 10
      """;

  private final PostgresConnections connections;
  private final PostgresSettings settings;
  private final Clock clock;
  private final String id = UUID.randomUUID().toString();
  private List<String> reported = List.of();

  TableConversion(PostgresConnections connections, PostgresSettings settings, Clock clock) {
    this.connections = connections;
    this.settings = settings;
    this.clock = clock;
  }

  /// Converts the tables, unless they are partitioned, cannot be converted, or another broker is
  /// converting them. Blocks. Not thread-safe.
  void run() throws SQLException {
    if (!connections.write(SHORT_MS, this::claim)) return;
    LOG.info("Partitioning the tables in PostgreSQL. Searches and moves continue");
    for (Entity entity : PostgresTable.ENTITIES) {
      if (PostgresTable.hasTimeInKey(entity)) continue;
      if (!connections.write(SHORT_MS, this::renew)) return;
      buildKey(entity);
    }
    long boundMs = connections.write(SHORT_MS, this::bound);
    try {
      for (String table : connections.tables().all()) {
        String validate =
            "ALTER TABLE %s VALIDATE CONSTRAINT %s%d".formatted(table, BOUND, boundMs);
        connections.change(LONG_MS, connection -> Statements.execute(connection, validate));
        if (!connections.write(SHORT_MS, this::renew)) return;
      }
      if (connections.write(SHORT_MS, connection -> replace(connection, boundMs)))
        LOG.info("The tables in PostgreSQL are partitioned now");
    } catch (SQLException e) {
      if (!TableChanges.isPassing(e)) connections.change(SHORT_MS, this::dropBounds);
      throw e;
    }
  }

  /// The most recently found reasons why the tables cannot be converted.
  List<String> obstacles() {
    return reported;
  }

  private PartitionCatalog catalog(Connection connection) {
    return new PartitionCatalog(connection, connections.tables());
  }

  private boolean claim(Connection connection) throws SQLException {
    var catalog = catalog(connection);
    if (catalog.ranges(INSTANCES) != null) return false;
    if (!PostgresConnections.tryLockUpkeep(connection)) return false;
    if (!settings.isPartitioned() || hasObstacles(catalog)) {
      if (exists(connection, LEASE) && catalog.mayChangeTables()) undo(connection);
      return false;
    }
    Statements.execute(
        connection,
        ("CREATE TABLE IF NOT EXISTS %1$s(id int PRIMARY KEY, holder text, until timestamptz);"
                + " INSERT INTO %1$s VALUES(1, '', '-infinity') ON CONFLICT DO NOTHING")
            .formatted(LEASE));
    return renew(connection);
  }

  /// Takes or extends the lease. A broker that takes over during a long step waits for that step's
  /// lock, and gives up.
  private boolean renew(Connection connection) throws SQLException {
    String update =
        "UPDATE %1$s SET holder = '%2$s', until = now() + interval '2 min' WHERE holder = '%2$s' OR until < now() RETURNING 1"
            .formatted(LEASE, id);
    return exists(connection, LEASE) && Statements.number(connection, update) > 0;
  }

  private static boolean exists(Connection connection, String relation) throws SQLException {
    return Statements.number(connection, "SELECT to_regclass('%s')::oid".formatted(relation)) != 0;
  }

  private boolean hasObstacles(PartitionCatalog catalog) throws SQLException {
    var found = new ArrayList<String>();
    if (!catalog.mayChangeTables()) found.add(NOT_OWNER);
    for (String name : catalog.publications()) found.add("the publication " + name + " has them");
    if (found.isEmpty()) found.addAll(catalog.texts(OBSTACLES));
    if (!found.isEmpty() && !found.equals(reported))
      LOG.warn(
          "The tables in PostgreSQL stay unpartitioned, so expired rows are deleted one by one: {}. Remove the cause, or set skep.broker.history.postgres.partitioned=false",
          String.join("; ", found));
    reported = found;
    return !found.isEmpty();
  }

  /// Removes what an unfinished conversion has left.
  private void undo(Connection connection) throws SQLException {
    dropBounds(connection);
    for (String table : connections.tables().all())
      Statements.execute(connection, "DROP INDEX IF EXISTS " + table + NEW_KEY);
    Statements.execute(connection, "DROP TABLE " + LEASE);
  }

  private void buildKey(Entity entity) throws SQLException {
    String table = connections.tables().of(entity);
    String index = table + NEW_KEY;
    if (connections.write(SHORT_MS, connection -> isBuilt(connection, table, index))) return;
    connections.executeAlone(
        "CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS %s ON %s.%s(%s)"
            .formatted(index, connections.schema(), table, PostgresTable.partitionedKey(entity)));
  }

  /// Whether the index exists and is valid. Drops an index whose build has failed.
  private boolean isBuilt(Connection connection, String table, String index) throws SQLException {
    if (!exists(connection, index)) return false;
    // The server may still build it for a broker that was killed.
    Statements.execute(
        connection,
        "SET LOCAL lock_timeout = '2s'; LOCK TABLE %s IN SHARE UPDATE EXCLUSIVE MODE"
            .formatted(table));
    String valid =
        "SELECT 1 FROM pg_index WHERE indisvalid AND indexrelid = '%s'::regclass".formatted(index);
    if (Statements.number(connection, valid) > 0) return true;
    new TableChanges(connection).lock(connections.tables(), List.of());
    Statements.execute(connection, "DROP INDEX " + index);
    return false;
  }

  /// Adds the constraint to all tables, unless they have one that leaves enough time.
  ///
  /// @return the constraint's time, epoch milliseconds
  private long bound(Connection connection) throws SQLException {
    List<String> names = bounds(connection, "conname");
    if (names.size() == PostgresTable.ENTITIES.size() && names.stream().distinct().count() == 1) {
      long boundMs = Long.parseLong(names.getFirst().substring(BOUND.length()));
      if (boundMs > clock.nowMs() + TimeRange.DAY_MS) return boundMs;
    }
    dropBounds(connection);
    long newestMs =
        Statements.number(
            connection,
            "SELECT greatest((SELECT max(endDate) FROM process_instance),"
                + " (SELECT max(instanceEnd) FROM decision_instance),"
                + " (SELECT max(instanceEnd) FROM audit_log))");
    long leastMs = Math.min(Math.max(newestMs, clock.nowMs()), TimeRange.LAST_MS) + LEAD_MS;
    long boundMs = Math.ceilDiv(leastMs, TimeRange.DAY_MS) * TimeRange.DAY_MS;
    for (String table : connections.tables().all())
      Statements.execute(
          connection,
          "ALTER TABLE %1$s ADD CONSTRAINT %2$s%3$d CHECK (instanceEnd < %3$d::bigint) NOT VALID"
              .formatted(table, BOUND, boundMs));
    return boundMs;
  }

  /// Locks the tables, and removes the constraints.
  private void dropBounds(Connection connection) throws SQLException {
    new TableChanges(connection).lock(connections.tables(), List.of());
    for (String drop :
        bounds(connection, "'ALTER TABLE ' || relname || ' DROP CONSTRAINT ' || conname"))
      Statements.execute(connection, drop);
  }

  private List<String> bounds(Connection connection, String column) throws SQLException {
    return catalog(connection)
        .texts(
            "SELECT %s FROM t JOIN pg_constraint ON conrelid = t.oid WHERE conname ~ '^%s[0-9]+$'"
                .formatted(column, BOUND));
  }

  private boolean replace(Connection connection, long boundMs) throws SQLException {
    new TableChanges(connection).lock(connections.tables(), List.of());
    if (!renew(connection) || hasObstacles(catalog(connection))) return false;
    var range = new TimeRange(Long.MIN_VALUE, boundMs);
    for (Entity entity : PostgresTable.ENTITIES) replace(connection, entity, range);
    Statements.execute(connection, "DROP TABLE " + LEASE);
    return true;
  }

  /// The new table also takes the index names, or earlier releases would build the indexes again.
  private void replace(Connection connection, Entity entity, TimeRange range) throws SQLException {
    var changes = new TableChanges(connection);
    String table = connections.tables().of(entity);
    String oldest = range.partitionOf(table);
    String own = " WHERE t.relname = '" + table + "' AND ";
    var catalog = catalog(connection);
    String key =
        catalog
            .texts(
                "SELECT quote_ident(conname) FROM t JOIN pg_constraint ON conrelid = t.oid"
                    + own
                    + "contype = 'p'")
            .getFirst();
    changes.execute(
        PostgresTable.hasTimeInKey(entity)
            ? "ALTER TABLE %s RENAME CONSTRAINT %s TO %s_pkey".formatted(table, key, oldest)
            : "ALTER TABLE %1$s DROP CONSTRAINT %2$s, ADD CONSTRAINT %3$s_pkey PRIMARY KEY USING INDEX %1$s%4$s"
                .formatted(table, key, oldest, NEW_KEY));
    String indexes =
        " FROM t JOIN pg_index ON indrelid = t.oid" + own + "indisvalid AND NOT indisprimary";
    List<String> definitions = catalog.texts("SELECT pg_get_indexdef(indexrelid)" + indexes);
    int number = 0;
    for (String index : catalog.texts("SELECT indexrelid::regclass" + indexes))
      changes.execute("ALTER INDEX %s RENAME TO %s_%d".formatted(index, oldest, ++number));
    changes.execute(
        """
        ALTER TABLE %1$s RENAME TO %2$s;
        CREATE TABLE %1$s(LIKE %2$s INCLUDING ALL EXCLUDING INDEXES) PARTITION BY RANGE (instanceEnd);
        ALTER TABLE %1$s DROP CONSTRAINT %3$s, ADD CONSTRAINT %4$s PRIMARY KEY (%5$s)
        """
            .formatted(
                table,
                oldest,
                BOUND + range.toMs(),
                PostgresTable.keyIndex(table),
                PostgresTable.partitionedKey(entity)));
    for (String definition : definitions) changes.execute(definition);
    changes.execute(
        "ALTER TABLE %1$s ATTACH PARTITION %2$s %3$s; ALTER TABLE %2$s DROP CONSTRAINT %4$s"
            .formatted(table, oldest, range.bounds(), BOUND + range.toMs()));
    changes.copyRights(oldest, table);
    changes.addOtherPartition(table);
  }
}
