package io.skep.adapter.history.store.rows;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.value.Difference;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/// Reads the items that an earlier release has stored as rows, in the live file or in a segment.
/// Columns that the file lacks are empty. Not thread-safe.
public final class RowTables implements Items, AutoCloseable {
  /// Stands for a file without such rows.
  public static final RowTables NONE = new RowTables(null, new LongHashSet(), new LongHashSet());

  /// The most rows, and about the most characters, that are in memory at once.
  private static final int ROWS_AT_ONCE = 512;

  private static final int CHARS_AT_ONCE = 2 << 20;

  private final @Nullable Connection connection;
  private final LongHashSet hiddenInstances;
  private final LongHashSet hiddenDecisions;

  /// The stored columns of each table that was needed; none if it has no rows.
  private final Map<Table, Set<String>> columns = new HashMap<>();

  private final Map<Table, String> selects = new HashMap<>();
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  /// Many rows may have the same shared text.
  private byte[] lastKey = {};

  private @Nullable String lastText;

  /// Reads a segment, without the items that its mask hides.
  public RowTables(
      @Nullable Connection connection, LongHashSet hiddenInstances, LongHashSet hiddenDecisions) {
    this.connection = connection;
    this.hiddenInstances = hiddenInstances;
    this.hiddenDecisions = hiddenDecisions;
  }

  /// Reads all rows of a file.
  public static RowTables of(Connection connection) throws SQLException {
    return RowSchema.exists(connection)
        ? new RowTables(connection, new LongHashSet(), new LongHashSet())
        : NONE;
  }

  /// Whether the file lacks the tables.
  public boolean isEmpty() {
    return connection == null;
  }

  /// The connection, if it shows exactly the visible rows; else `null`.
  public @Nullable Connection unmasked() {
    return hiddenInstances.isEmpty() && hiddenDecisions.isEmpty() ? connection : null;
  }

  /// The names of a table's stored columns; none if it had no rows at the first call.
  public Set<String> columns(Table table) {
    if (connection == null) return Set.of();
    Set<String> known = columns.get(table);
    if (known != null) return known;
    try {
      known = Schema.columns(connection, table);
      if (!known.isEmpty()
          && Statements.number(connection, "SELECT 1 FROM " + table + " LIMIT 1") == 0)
        known = Set.of();
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    columns.put(table, known);
    return known;
  }

  private String select(Table table) {
    return selects.computeIfAbsent(
        table,
        _ -> {
          var names =
              new StringJoiner(", ", "SELECT ", " FROM " + table + " " + SearchSql.ROW + " WHERE ")
                  .add("id");
          for (Table.Column column : table.columns())
            names.add(columns(table).contains(column.name()) ? column.name() : "NULL");
          return names.toString();
        });
  }

  @Override
  public @Nullable Item find(Entity entity, long id) {
    Table table = Table.of(entity);
    if (columns(table).isEmpty()) return null;
    List<Item> found = page(table, "id = ?1 AND id > ?2", id, Long.MIN_VALUE);
    return found.isEmpty() || isHidden(found.getFirst()) ? null : found.getFirst();
  }

  @Override
  public boolean ofInstance(Entity entity, long instanceKey, Predicate<Item> visitor) {
    Table table = Table.of(entity);
    if (columns(table).isEmpty()) return true;
    String column = "processInstanceKey";
    if (entity == Entity.PROCESS_INSTANCE) {
      Item own = find(entity, instanceKey);
      if (own != null && !visitor.test(own)) return false;
      column = "rootProcessInstanceKey";
    }
    String condition = column + " = ?1 AND id > ?2";
    for (long after = Long.MIN_VALUE; ; ) {
      List<Item> page = page(table, condition, instanceKey, after);
      for (Item item : page) if (!isHidden(item) && !visitor.test(item)) return false;
      if (!isFull(page)) return true;
      after = page.getLast().id();
    }
  }

  /// The rows of a table with the lowest IDs; none if it is empty.
  public List<Item> first(Table table) {
    return columns(table).isEmpty()
        ? List.of()
        : page(table, "id >= ?1 AND id > ?2", Long.MIN_VALUE, Long.MIN_VALUE);
  }

  private List<Item> page(Table table, String condition, long value, long afterId) {
    try {
      PreparedStatement statement = statement(select(table) + condition + " ORDER BY id");
      statement.setLong(1, value);
      statement.setLong(2, afterId);
      try (ResultSet found = statement.executeQuery()) {
        return next(table, found);
      }
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  /// Passes the rows that meet a condition to a visitor, some at a time, until it returns `false`.
  ///
  /// @param order an SQL clause, or empty
  public void scan(
      Table table, SearchSql.Where where, String order, Predicate<List<Item>> visitor) {
    if (connection == null || columns(table).isEmpty()) return;
    Sql sql = new Sql().add(select(table));
    where.addTo(sql);
    try (PreparedStatement statement = connection.prepareStatement(sql.add(order).text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        for (List<Item> rows = next(table, found); !rows.isEmpty(); rows = next(table, found)) {
          rows.removeIf(this::isHidden);
          if (!rows.isEmpty() && !visitor.test(rows)) return;
        }
      }
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  private boolean isHidden(Item item) {
    return hiddenInstances.contains(item.instanceKey())
        || (item.table().entity() == Entity.DECISION_INSTANCE
            && hiddenDecisions.contains(item.id()));
  }

  private static boolean isFull(List<Item> rows) {
    return rows.size() == ROWS_AT_ONCE
        || rows.stream().mapToLong(RowTables::charsOf).sum() >= CHARS_AT_ONCE;
  }

  /// The length of an item's texts that are in memory.
  public static long charsOf(Item item) {
    long chars = 0;
    for (int column = 0; column < item.table().columns().size(); column++) {
      Object cell = item.cell(column);
      if (cell instanceof String text) chars += text.length();
      else if (cell instanceof Difference difference) chars += difference.bytes().length;
    }
    return chars;
  }

  private List<Item> next(Table table, ResultSet found) throws SQLException {
    var rows = new ArrayList<Item>();
    for (long chars = 0;
        rows.size() < ROWS_AT_ONCE && chars < CHARS_AT_ONCE && found.next();
        chars += charsOf(rows.getLast())) rows.add(row(table, found));
    return rows;
  }

  private Row row(Table table, ResultSet found) throws SQLException {
    Row row = Row.of(table, found.getLong(1));
    for (int column = 0; column < table.columns().size(); column++) {
      if (!table.columns().get(column).isText()) {
        long number = found.getLong(column + 2);
        if (number != 0 || !found.wasNull()) row.set(column, number);
        continue;
      }
      Object cell = found.getObject(column + 2);
      if (cell instanceof byte[] blob)
        cell = blob[0] == RowSchema.KEY_MARK ? sharedText(blob) : new Difference(blob);
      if (cell != null) row.setCell(column, cell);
    }
    return row;
  }

  private @Nullable String sharedText(byte[] key) throws SQLException {
    if (Arrays.equals(key, lastKey)) return lastText;
    PreparedStatement statement =
        statement("SELECT content FROM " + RowSchema.SHARED_TEXTS + " WHERE key = ?");
    statement.setBytes(1, key);
    try (ResultSet found = statement.executeQuery()) {
      lastText = found.next() ? found.getString(1) : null;
    }
    lastKey = key;
    return lastText;
  }

  /// Deletes a range of rows from the live file, with the shared texts that only they use.
  ///
  /// @param lastId inclusive
  public void remove(Table table, long firstId, long lastId) throws SQLException {
    Field shared = RowSchema.SHARED.get(table.entity());
    PreparedStatement delete =
        statement(
            "DELETE FROM "
                + table
                + " WHERE id BETWEEN ? AND ? RETURNING "
                + (shared == null
                    ? "NULL"
                    : "iif(" + RowSchema.isKey(shared.name()) + ", " + shared + ", NULL)"));
    delete.setLong(1, firstId);
    delete.setLong(2, lastId);
    var keys = new ArrayList<byte[]>();
    try (ResultSet found = delete.executeQuery()) {
      while (found.next()) if (found.getBytes(1) != null) keys.add(found.getBytes(1));
    }
    for (byte[] key : keys) release(key);
  }

  private void release(byte[] key) throws SQLException {
    var sql = new StringBuilder("DELETE FROM " + RowSchema.SHARED_TEXTS + " WHERE key = ?1");
    RowSchema.SHARED.forEach(
        (entity, field) ->
            sql.append(
                " AND NOT EXISTS(SELECT 1 FROM %1$s INDEXED BY %1$s_shared WHERE %2$s = ?1 AND %3$s)"
                    .formatted(Table.of(entity), field, RowSchema.isKey(field.name()))));
    PreparedStatement statement = statement(sql.toString());
    statement.setBytes(1, key);
    statement.executeUpdate();
  }

  private PreparedStatement statement(String sql) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = requireNonNull(connection).prepareStatement(sql);
      statements.put(sql, statement);
    }
    return statement;
  }

  /// Closes the statements, but not the connection.
  @Override
  public void close() throws SQLException {
    if (statements.isEmpty()) return;
    for (PreparedStatement statement : statements.values()) statement.close();
    statements.clear();
  }
}
