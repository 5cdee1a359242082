package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records in PostgreSQL which items users have deleted, so that the files of a stale replica or a
/// backup cannot archive them again.
///
/// A tombstone has a key and a time, but no content. It applies only to items that had ended by
/// that time, so a later item with the same key does not count as deleted. The tombstone of a purge
/// has the partition's ID as its key.
record Tombstones(Connection connection, int partitionId) {
  static final String TABLE = "deleted_item";
  static final String PRIMARY_KEY = "kind, itemKey";

  static Map<String, String> columns() {
    var columns = new LinkedHashMap<String, String>();
    columns.put("kind", "smallint NOT NULL");
    columns.put("itemKey", "bigint NOT NULL");
    columns.put("endedBy", "bigint NOT NULL");
    return columns;
  }

  /// Adds tombstones for items. Call it before their rows are deleted.
  ///
  /// @param nowMs epoch milliseconds; a row's end time is used if it is later, because the
  ///   cluster's clock may have been moved
  void add(Kind kind, Entity entity, Long[] keys, long nowMs) throws SQLException {
    if (keys.length == 0) return;
    Sql sql = insert(kind.number()).add("k, greatest(").add(nowMs);
    sql.add(", max(t.instanceEnd)) FROM unnest(").bind(keys).add(") k LEFT JOIN ");
    sql.add(
        PostgresTable.usualName(entity)
            + " t ON t."
            + PostgresTable.id(entity)
            + " = k GROUP BY k");
    upsert(connection, sql);
  }

  /// Records a purge. It excludes its own millisecond, in which items may have ended after it.
  ///
  /// @param timeMs epoch milliseconds
  void addPurge(long timeMs) throws SQLException {
    upsert(connection, insert(Kind.ENDED_BY.number()).add(partitionId).add(", ").add(timeMs - 1));
  }

  static Sql insert(int kind) {
    return new Sql()
        .add("INSERT INTO " + TABLE + " AS d (kind, itemKey, endedBy) SELECT ")
        .add(kind)
        .add(", ");
  }

  static void upsert(Connection connection, Sql insert) throws SQLException {
    insert.add(" ON CONFLICT (" + PRIMARY_KEY + ") DO UPDATE");
    Statements.update(
        connection, insert.add(" SET endedBy = greatest(d.endedBy, excluded.endedBy)"));
  }

  /// Returns those of the given instances that no user has deleted.
  List<ArchiveBatch.Instance> notDeleted(List<ArchiveBatch.Instance> instances)
      throws SQLException {
    if (instances.isEmpty()) return instances;
    Long[] keys = instances.stream().map(ArchiveBatch.Instance::key).toArray(Long[]::new);
    Map<Long, Long> deleted = read(Kind.PROCESS_INSTANCE, keys);
    long purgedBy = purgedBy();
    return instances.stream()
        .filter(each -> each.endMs() > Math.max(purgedBy, deleted.getOrDefault(each.key(), -1L)))
        .toList();
  }

  /// The time up to which everything was purged, in epoch milliseconds; -1 without a purge.
  long purgedBy() throws SQLException {
    long key = partitionId;
    return read(Kind.ENDED_BY, new Long[] {key}).getOrDefault(key, -1L);
  }

  /// The keys of the instances whose tombstones have at least a time, in epoch milliseconds.
  Long[] instancesSince(long sinceMs) throws SQLException {
    String sql =
        "SELECT itemKey FROM %s WHERE kind = %s AND endedBy >= %s"
            .formatted(TABLE, Kind.PROCESS_INSTANCE.number(), sinceMs);
    return Statements.numbers(connection, sql).toArray(Long[]::new);
  }

  private Map<Long, Long> read(Kind kind, Long[] keys) throws SQLException {
    Map<Long, Long> times = new HashMap<>();
    Sql sql = new Sql().add("SELECT itemKey, endedBy FROM " + TABLE + " WHERE kind = ");
    sql.add(kind.number()).add(" AND itemKey = ANY(").bind(keys).add(")");
    Statements.query(connection, sql, row -> times.put(row.getLong(1), row.getLong(2)));
    return times;
  }

  /// Deletes the newly archived decisions that have a tombstone.
  ///
  /// @param instances the instances whose decisions were written
  /// @param ids the standalone decisions that were written
  void deleteDecisionsAgain(Collection<Long> instances, List<Long> ids) throws SQLException {
    if (!instances.isEmpty()) deleteDecisions(PostgresTable.INSTANCE, instances, -1);
    if (!ids.isEmpty()) deleteDecisions("id", ids, purgedBy());
  }

  private void deleteDecisions(String column, Collection<Long> keys, long purgedBy)
      throws SQLException {
    Sql sql = new Sql().add("DELETE FROM decision_instance t WHERE t." + column + " = ANY(");
    sql.bind(keys.toArray(Long[]::new)).add(") AND t.evaluationDate <= greatest(").add(purgedBy);
    sql.add(", (SELECT d.endedBy FROM " + TABLE + " d WHERE d.itemKey = t.id AND d.kind = ");
    Statements.update(connection, sql.add(Kind.DECISION_INSTANCE.number()).add("))"));
  }

  /// Removes the tombstones of items that would have expired anyway.
  ///
  /// @param endMs epoch milliseconds
  void removeBefore(long endMs) throws SQLException {
    // All partitions do this, and must not wait for each other.
    Sql sql = new Sql().add("DELETE FROM " + TABLE + " WHERE (" + PRIMARY_KEY + ") IN (SELECT ");
    sql.add(PRIMARY_KEY + " FROM " + TABLE + " WHERE endedBy < ").add(endMs);
    Statements.update(connection, sql.add(" FOR UPDATE SKIP LOCKED)"));
  }
}
