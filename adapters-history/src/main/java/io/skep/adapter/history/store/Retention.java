package io.skep.adapter.history.store;

import io.skep.domain.search.Entity;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Removes process instances that ended long ago, or first among too many, with all that belongs to
/// them, and old batch operations. What runs stays.
public final class Retention {
  private static final String BY_END =
      "SELECT id, endDate, startDate FROM process_instance WHERE endDate IS NOT NULL"
          + " ORDER BY endDate, id LIMIT ?";

  private static final String DELETED =
      "SELECT id, endDate, startDate FROM process_instance WHERE endDate = 0 LIMIT ?";

  /// Decisions that no process has asked for end at once.
  private static final String DECISIONS_ALONE =
      "SELECT id, evaluationDate, 0 FROM decision_instance WHERE processInstanceKey IS NULL"
          + " ORDER BY id LIMIT ?";

  private static final String BATCHES =
      "SELECT id, operationsTotalCount FROM batch_operation WHERE endDate < ? ORDER BY endDate LIMIT 1000";

  /// No further batch operation is removed in a transaction that has so many items.
  private static final int BATCH_ITEMS_AT_ONCE = 10_000;

  private final Connection connection;
  private final ValueCleaning values;
  private final long keepMs;
  private final long keepInstances;
  private final boolean isMoving;
  private long ended;

  /// @param keepMs how long after their end
  /// @param keepInstances how many that have ended
  /// @param isMoving whether instances go elsewhere from here; their items of batch operations then
  ///   go with them, and else stay as long as the batch does
  public Retention(Connection connection, long keepMs, long keepInstances, boolean isMoving)
      throws SQLException {
    this.isMoving = isMoving;
    this.connection = connection;
    this.values = new ValueCleaning(connection);
    this.keepMs = keepMs;
    this.keepInstances = keepInstances;
    try (Statement statement = connection.createStatement();
        ResultSet count =
            statement.executeQuery(
                "SELECT count(*) FROM process_instance WHERE endDate IS NOT NULL")) {
      ended = count.next() ? count.getLong(1) : 0;
    }
  }

  /// So many more instances have ended and are written.
  public void ended(long instances) {
    ended += instances;
  }

  /// Everything was purged.
  public void purged() {
    ended = 0;
  }

  /// Removes some of what need not be kept any more.
  ///
  /// @param nowMs epoch milliseconds
  /// @param limit of instances, and of decisions
  /// @return whether there may be more
  public boolean removeSome(long nowMs, int limit) throws SQLException {
    Leaving leaving = next(nowMs, limit);
    remove(leaving);
    return leaving.isFull(limit);
  }

  /// The first of what need not be kept any more.
  ///
  /// @param nowMs epoch milliseconds
  /// @param limit of instances, and of decisions
  public Leaving next(long nowMs, int limit) throws SQLException {
    long tooMany = ended - keepInstances;
    return new Leaving(
        old(BY_END, limit, nowMs - keepMs, tooMany),
        old(DECISIONS_ALONE, limit, nowMs - keepMs, 0).stream()
            .map(Leaving.Instance::key)
            .toList());
  }

  /// Some of what was deleted by a user.
  public Leaving deleted(int limit) throws SQLException {
    return new Leaving(old(DELETED, limit, 1, 0), List.of());
  }

  /// The first of what a statement gives, as far as they are older or more than wanted.
  private List<Leaving.Instance> old(String sql, int limit, long beforeMs, long tooMany)
      throws SQLException {
    var old = new ArrayList<Leaving.Instance>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, limit);
      try (ResultSet first = statement.executeQuery()) {
        while (first.next() && (first.getLong(2) < beforeMs || old.size() < tooMany))
          old.add(new Leaving.Instance(first.getLong(1), first.getLong(3), first.getLong(2)));
      }
    }
    return old;
  }

  /// Removes them with all that belongs to them.
  public void remove(Leaving leaving) throws SQLException {
    if (leaving.isEmpty()) return;
    List<Long> instances = leaving.instanceKeys();
    for (Entity entity : Entity.values()) {
      Table table = Table.of(entity);
      if (!table.isOfInstances()) continue;
      if (entity == Entity.BATCH_OPERATION_ITEM && !isMoving) continue;
      int removed = remove(table, "processInstanceKey", instances);
      if (entity == Entity.VARIABLE) values.removed(removed);
    }
    ended -= remove(Table.of(Entity.PROCESS_INSTANCE), "id", instances);
    remove(Table.of(Entity.DECISION_INSTANCE), "id", leaving.decisions());
  }

  /// The keys of the first batch operations that ended before a time, epoch milliseconds.
  public List<Long> oldBatches(long beforeMs) throws SQLException {
    var keys = new ArrayList<Long>();
    try (PreparedStatement statement = connection.prepareStatement(BATCHES)) {
      statement.setLong(1, beforeMs);
      try (ResultSet old = statement.executeQuery()) {
        long items = 0;
        while (items < BATCH_ITEMS_AT_ONCE && old.next()) {
          keys.add(old.getLong(1));
          items += old.getLong(2);
        }
      }
    }
    return keys;
  }

  /// Removes batch operations with their items.
  public void removeBatches(List<Long> keys) throws SQLException {
    remove(Table.of(Entity.BATCH_OPERATION_ITEM), "batchOperationKey", keys);
    remove(Table.of(Entity.BATCH_OPERATION), "id", keys);
  }

  /// Removes rows, and tells how many.
  private int remove(Table table, String column, List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return 0;
    var list = new StringJoiner(",");
    for (long key : keys) list.add(Long.toString(key));
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(
          "DELETE FROM %s WHERE %s IN (%s)".formatted(table.name(), column, list));
    }
  }
}
