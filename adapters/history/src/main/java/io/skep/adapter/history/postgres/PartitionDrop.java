package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.PartitionCatalog.INSTANCES;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;

/// Drops the table partitions of an expired time range, within the open transaction. Called
/// instances whose root has not expired are copied to the default partitions.
record PartitionDrop(Connection connection, TableNames names, TimeRange range) {
  /// The most instances that are copied, because the tables are locked meanwhile.
  static final int MOST_COPIED = 1_000;

  /// Drops the partitions, unless too many rows must be kept or another broker is changing tables.
  ///
  /// @param endMs instances that ended before this time have expired, epoch milliseconds
  /// @param mustBeEmpty whether the rows have to be deleted one by one first
  /// @return whether the partitions were dropped
  boolean run(long endMs, boolean mustBeEmpty) throws SQLException {
    if (!PostgresConnections.tryLockUpkeep(connection)
        || !PostgresConnections.tryCloseRange(connection, range)) return false;
    List<String> tables = new PartitionCatalog(connection, names).tablesWith(range);
    if (!tables.contains(INSTANCES) || (mustBeEmpty && !areEmpty(tables))) return false;
    List<Long> kept = kept(endMs);
    if (kept.size() > MOST_COPIED) return false;
    // The deletion may take long, so it comes before the lock that blocks searches.
    Savepoint beforeDeletion = connection.setSavepoint();
    for (String table : names.all()) if (!tables.contains(table)) deleteRows(table, kept);
    var changes = new TableChanges(connection);
    var partitions = new ArrayList<>(tables.stream().map(range::partitionOf).toList());
    tables.forEach(table -> partitions.add(PartitionCatalog.otherOf(table)));
    changes.lock(names, partitions);
    if (mustBeEmpty && !areEmpty(tables)) {
      connection.rollback(beforeDeletion);
      return false;
    }
    for (String table : tables) {
      String partition = range.partitionOf(table);
      changes.execute("ALTER TABLE %s DETACH PARTITION %s".formatted(table, partition));
      if (!kept.isEmpty() && !table.equals(names.of(Entity.AUDIT_LOG))) {
        Sql copy = new Sql().add("INSERT INTO " + table + " SELECT * FROM " + partition);
        copy.add(" WHERE " + PostgresTable.INSTANCE + " = ANY(").bind(kept.toArray(Long[]::new));
        Statements.update(connection, copy.add(")"));
      }
      changes.execute("DROP TABLE " + partition);
    }
    return true;
  }

  /// Deletes the range's rows from a table that has no partition for it. Nothing would find them
  /// once their instances are gone.
  private void deleteRows(String table, List<Long> kept) throws SQLException {
    Sql sql = new Sql().add("DELETE FROM " + table + " WHERE instanceEnd >= ").bind(range.fromMs());
    sql.add(" AND instanceEnd < ").bind(range.toMs());
    if (!table.equals(names.of(Entity.AUDIT_LOG))) {
      sql.add(" AND coalesce(" + PostgresTable.INSTANCE + ", 0) <> ALL(");
      sql.bind(kept.toArray(Long[]::new)).add(")");
    }
    Statements.update(connection, sql);
  }

  private boolean areEmpty(List<String> tables) throws SQLException {
    for (String table : tables) {
      String any = "SELECT 1 FROM %s LIMIT 1".formatted(range.partitionOf(table));
      if (Statements.number(connection, any) > 0) return false;
    }
    return true;
  }

  /// Finds the called instances to keep. A root that is not archived may be in the files of another
  /// broker. If it was deleted instead, [PostgresDeletions#removeOld] detects that later.
  private List<Long> kept(long endMs) throws SQLException {
    Sql sql = new Sql().add("SELECT c.processInstanceKey FROM " + range.partitionOf(INSTANCES));
    sql.add(" c WHERE c.rootProcessInstanceKey <> c.processInstanceKey AND NOT EXISTS(SELECT 1");
    sql.add(" FROM process_instance r WHERE r.processInstanceKey = c.rootProcessInstanceKey");
    sql.add(" AND r.instanceEnd < ").add(endMs).add(") LIMIT ").add(MOST_COPIED + 1);
    var keys = new ArrayList<Long>();
    Statements.query(connection, sql, row -> keys.add(row.getLong(1)));
    return keys;
  }
}
