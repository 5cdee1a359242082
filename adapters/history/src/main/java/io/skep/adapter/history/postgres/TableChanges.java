package io.skep.adapter.history.postgres;

import static java.util.stream.Collectors.joining;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Changes the definitions of tables that are in use, within the open transaction.
record TableChanges(Connection connection) {
  private static final String LOCK_NOT_AVAILABLE = "55P03";
  private static final String QUERY_CANCELED = "57014";

  /// The SQL states and classes of transient errors: no connection, a deadlock, insufficient
  /// resources, an unavailable lock, and a server shutdown.
  private static final List<String> PASSING = List.of("08", "40", "53", LOCK_NOT_AVAILABLE, "57P");

  /// Whether a later attempt is likely to succeed.
  static boolean isPassing(SQLException failure) {
    String state = failure.getSQLState();
    return state == null || PASSING.stream().anyMatch(state::startsWith);
  }

  /// Locks all tables and the given partitions. Searches wait less than a second for this, and at
  /// most a few seconds for each statement that follows.
  ///
  /// @throws SQLException a transient one, see [#isPassing], if other sessions hold the tables
  ///   longer
  void lock(TableNames tables, List<String> partitions) throws SQLException {
    String all =
        Stream.concat(tables.all().stream(), partitions.stream())
            .collect(joining(", ONLY ", "LOCK TABLE ONLY ", " IN "));
    try {
      // This blocks no search, and waits long enough for autovacuum to give way.
      execute("SET LOCAL lock_timeout = '10s'");
      PostgresConnections.lockOutWriters(connection);
      execute(all + "SHARE UPDATE EXCLUSIVE MODE");
      // Times out before PostgreSQL's deadlock detection could cancel a user's statement.
      execute("SET LOCAL statement_timeout = 900");
      execute(all + "ACCESS EXCLUSIVE MODE");
    } catch (SQLException e) {
      if (!QUERY_CANCELED.equals(e.getSQLState()) && !LOCK_NOT_AVAILABLE.equals(e.getSQLState()))
        throw e;
      throw new SQLException(
          "Expected to lock the tables for a moment, but a long transaction uses them",
          LOCK_NOT_AVAILABLE,
          e);
    }
    execute("SET LOCAL statement_timeout = '10s'; SET LOCAL lock_timeout = 500");
  }

  /// Adds a table's partition for a range.
  void addPartition(String table, TimeRange range) throws SQLException {
    addPartition(table, range.partitionOf(table), range.bounds());
  }

  /// Adds a table's default partition, for rows outside all ranges.
  void addOtherPartition(String table) throws SQLException {
    addPartition(table, PartitionCatalog.otherOf(table), "DEFAULT");
  }

  private void addPartition(String table, String name, String bounds) throws SQLException {
    execute("CREATE TABLE %s PARTITION OF %s %s".formatted(name, table, bounds));
    // pg_dump reads the partitions, not their table.
    copyRights(table, name);
  }

  /// Copies the owner, grants and comment of a table to a new table or view. Additional grants from
  /// default privileges are revoked.
  void copyRights(String from, String to) throws SQLException {
    String query =
        """
      WITH a AS (SELECT * FROM pg_class WHERE oid = '%1$s'::regclass),
        b AS (SELECT * FROM pg_class WHERE oid = '%2$s'::regclass)
      SELECT 'ALTER TABLE %2$s OWNER TO ' || a.relowner::regrole, 2 FROM a, b WHERE a.relowner <> b.relowner
      UNION SELECT 'REVOKE ALL ON %2$s FROM ' || coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'), 1
        FROM b, aclexplode(b.relacl) WHERE grantee <> b.relowner
      UNION SELECT 'GRANT ' || privilege_type || ' ON %2$s TO '
          || coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')
          || CASE WHEN is_grantable THEN ' WITH GRANT OPTION' ELSE '' END, 3
        FROM a, aclexplode(a.relacl) WHERE grantee <> a.relowner
      UNION SELECT 'COMMENT ON ' || CASE b.relkind WHEN 'v' THEN 'VIEW' ELSE 'TABLE' END || ' %2$s IS '
          || quote_nullable(obj_description(a.oid, 'pg_class')), 4 FROM a, b
      ORDER BY 2
      """
            .formatted(from, to);
    var statements = new ArrayList<String>();
    Statements.query(connection, query, row -> statements.add(row.getString(1)));
    execute(String.join("; ", statements));
  }

  void execute(String sql) throws SQLException {
    Statements.execute(connection, sql);
  }
}
