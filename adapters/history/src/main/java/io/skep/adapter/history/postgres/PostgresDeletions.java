package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Removal.Kind;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Deletes archived rows of a partition from PostgreSQL, within the open transaction.
record PostgresDeletions(Connection connection, TableNames tables, int partitionId) {

  /// A cursor over the instances, in the order of their end times.
  record Progress(long endMs, long key) {
    static final Progress START = new Progress(Long.MIN_VALUE, Long.MIN_VALUE);
  }

  /// An instance that has expired in the archive.
  ///
  /// @param isRootHere whether its root instance is in PostgreSQL
  /// @param isRootYoung whether the root is in PostgreSQL and has not expired
  private record Old(long key, long endMs, long root, boolean isRootHere, boolean isRootYoung) {}

  /// Applies deletions from the local files to the archive, and records tombstones for them.
  ///
  /// @param nowMs epoch milliseconds
  void delete(List<Removal> removals, long nowMs) throws SQLException {
    var tombstones = new Tombstones(connection, partitionId);
    for (long endMs : Removal.of(Kind.ENDED_BY, removals)) {
      tombstones.addPurge(endMs);
      for (Entity entity : PostgresTable.ENTITIES) removeEnded(entity, "instanceEnd <= ", endMs);
      releaseAll("instanceEnd <= ", endMs);
    }
    Long[] instances = Removal.of(Kind.PROCESS_INSTANCE, removals);
    tombstones.add(Kind.PROCESS_INSTANCE, Entity.PROCESS_INSTANCE, instances, nowMs);
    removeInstances(List.of(instances));
    Long[] decisions = Removal.of(Kind.DECISION_INSTANCE, removals);
    tombstones.add(Kind.DECISION_INSTANCE, Entity.DECISION_INSTANCE, decisions, nowMs);
    remove(Entity.DECISION_INSTANCE, "id", List.of(decisions));
  }

  /// Deletes the rows that have returned although they have a tombstone, and returns their number.
  /// It looks at each table by itself, because a dump is loaded table by table.
  ///
  /// @param sinceMs the earliest time of the tombstones, epoch milliseconds
  long repeat(long sinceMs) throws SQLException {
    var tombstones = new Tombstones(connection, partitionId);
    long rows = 0;
    for (Entity entity : PostgresTable.OF_INSTANCES)
      rows += removeAgain(entity, PostgresTable.INSTANCE, Kind.PROCESS_INSTANCE, sinceMs);
    rows += removeAgain(Entity.DECISION_INSTANCE, "id", Kind.DECISION_INSTANCE, sinceMs);
    releaseAll(PostgresTable.INSTANCE + " = ANY", tombstones.instancesSince(sinceMs));
    long purgedBy = tombstones.purgedBy();
    if (purgedBy >= 0) {
      for (Entity entity : PostgresTable.ENTITIES) removeEnded(entity, "instanceEnd <= ", purgedBy);
      releaseAll("instanceEnd <= ", purgedBy);
    }
    return rows;
  }

  private long removeAgain(Entity entity, String column, Kind kind, long sinceMs)
      throws SQLException {
    String delete =
        "DELETE FROM %s t USING %s d WHERE %s AND d.kind = %s AND d.endedBy >= %s AND t.%s = d.itemKey AND t.instanceEnd <= d.endedBy"
            .formatted(
                tables.of(entity),
                Tombstones.TABLE,
                PostgresTable.isOf(partitionId, "t"),
                kind.number(),
                sinceMs,
                column);
    return Statements.number(
        connection, "WITH gone AS (" + delete + " RETURNING 1) SELECT count(*) FROM gone");
  }

  /// Deletes process instances with all that belongs to them.
  void removeInstances(List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return;
    // The time bounds let PostgreSQL skip the other table partitions.
    Sql ends = new Sql().add("SELECT min(instanceEnd), max(instanceEnd) FROM process_instance");
    ends.add(" WHERE processInstanceKey = ANY(").bind(keys.toArray(Long[]::new));
    var times = new ArrayList<String>();
    Statements.query(
        connection,
        ends.add(") HAVING count(*) > 0"),
        row ->
            times.add("instanceEnd BETWEEN %d AND %d".formatted(row.getLong(1), row.getLong(2))));
    if (times.isEmpty()) return;
    for (Entity entity : PostgresTable.OF_INSTANCES)
      remove(entity, times.getFirst() + " AND " + PostgresTable.INSTANCE, keys);
    releaseAll(PostgresTable.INSTANCE + " = ANY", keys.toArray(Long[]::new));
  }

  private void releaseAll(String among, Object parameter) throws SQLException {
    for (boolean isMore = true; isMore; ) isMore = release(among, parameter);
  }

  /// Runs [SharedValues#release] for each table with shared values.
  private boolean release(String among, Object parameter) throws SQLException {
    boolean isMore = false;
    for (Entity entity : SharedValues.ENTITIES)
      if (tables.isShared(entity))
        isMore |= new SharedValues(connection, tables.of(entity)).release(among, parameter);
    return isMore;
  }

  /// Deletes the rows with the given keys.
  ///
  /// @param column may be prefixed with conditions and `AND`
  private void remove(Entity entity, String column, List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return;
    Sql sql = new Sql().add("DELETE FROM " + tables.of(entity) + " WHERE " + column);
    Statements.update(connection, sql.add(" = ANY(").bind(keys.toArray(Long[]::new)).add(")"));
  }

  private void removeEnded(Entity entity, String comparison, long endMs) throws SQLException {
    Sql sql = new Sql().add("DELETE FROM " + tables.of(entity) + " t WHERE ");
    sql.add(PostgresTable.isOf(partitionId, "t")).add(" AND " + comparison).add(endMs);
    Statements.update(connection, sql);
  }

  /// Deletes one batch of the rows that ended before a time. A called instance is kept as long as
  /// its root.
  ///
  /// @param endMs epoch milliseconds
  /// @param limit the most process instances to examine
  /// @param local reads the files, which may still contain a root
  /// @return where to continue, or `null` if nothing is left
  @Nullable Progress removeOld(long endMs, Progress from, int limit, LocalRows local)
      throws SQLException {
    List<Old> old = old(endMs, from, limit);
    List<Long> elsewhere = old.stream().filter(each -> !each.isRootHere).map(Old::root).toList();
    Set<Long> inFiles = new HashSet<>();
    if (!elsewhere.isEmpty())
      local.each(Entity.PROCESS_INSTANCE, "id", elsewhere, root -> inFiles.add(root.id()));
    removeInstances(
        old.stream()
            .filter(each -> !each.isRootYoung && !inFiles.contains(each.root))
            .map(Old::key)
            .toList());
    if (old.size() == limit) return new Progress(old.getLast().endMs, old.getLast().key);
    // A dropped range leaves its shared values behind.
    if (release("instanceEnd < ", endMs)) return from;
    removeEnded(Entity.DECISION_INSTANCE, "processInstanceKey IS NULL AND instanceEnd < ", endMs);
    removeEnded(Entity.AUDIT_LOG, "instanceEnd < ", endMs);
    new Tombstones(connection, partitionId).removeBefore(endMs);
    return null;
  }

  private List<Old> old(long endMs, Progress from, int limit) throws SQLException {
    Sql sql = new Sql().add("SELECT t.processInstanceKey, t.endDate, t.rootProcessInstanceKey,");
    sql.add(" (SELECT max(r.instanceEnd) FROM process_instance r");
    sql.add(" WHERE r.processInstanceKey = t.rootProcessInstanceKey) FROM process_instance t");
    sql.add(" WHERE " + PostgresTable.isOf(partitionId, "t") + " AND t.endDate < ").add(endMs);
    sql.add(" AND t.instanceEnd < ").add(endMs);
    sql.add(" AND t.endDate >= ").bind(from.endMs).add(" AND (t.endDate > ").bind(from.endMs);
    sql.add(" OR t.processInstanceKey > ").bind(from.key);
    sql.add(") ORDER BY t.endDate NULLS FIRST, t.processInstanceKey LIMIT ").add(limit);
    var old = new ArrayList<Old>();
    Statements.query(
        connection,
        sql,
        row ->
            old.add(
                new Old(
                    row.getLong(1),
                    row.getLong(2),
                    row.getLong(3),
                    row.getObject(4) != null,
                    row.getObject(4) != null && row.getLong(4) >= endMs)));
    return old;
  }
}
