package io.skep.adapter.history.postgres;

import io.skep.domain.search.Entity;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Makes the tables that are missing, and adds columns and indexes that are new. Whoever may not
/// change tables can do without, if somebody else has made them.
final class PostgresSchema {
  private static final String COLUMNS =
      "SELECT column_name FROM information_schema.columns"
          + " WHERE table_schema = current_schema() AND table_name = ?";

  private static final String INDEXES =
      "SELECT indexname FROM pg_indexes WHERE schemaname = current_schema() AND tablename = ?";

  private PostgresSchema() {}

  /// To be called within a transaction, by one at a time.
  static void prepare(Connection connection) throws SQLException {
    for (Entity entity : PostgresTable.ENTITIES) {
      prepareTable(connection, PostgresTable.name(entity), PostgresTable.columns(entity));
      prepareIndexes(connection, PostgresTable.name(entity), PostgresTable.indexes(entity));
    }
  }

  private static void prepareTable(Connection connection, String table, Map<String, String> columns)
      throws SQLException {
    Set<String> there = names(connection, COLUMNS, table);
    if (there.isEmpty()) execute(connection, "CREATE TABLE %s()".formatted(table));
    for (var column : columns.entrySet())
      if (!there.contains(column.getKey().toLowerCase(Locale.ROOT)))
        execute(
            connection,
            "ALTER TABLE %s ADD COLUMN %s %s".formatted(table, column.getKey(), column.getValue()));
  }

  private static void prepareIndexes(
      Connection connection, String table, Map<String, String> indexes) throws SQLException {
    Set<String> there = names(connection, INDEXES, table);
    for (var index : indexes.entrySet())
      if (!there.contains(index.getKey()))
        execute(
            connection,
            "CREATE INDEX %s ON %s(%s)".formatted(index.getKey(), table, index.getValue()));
  }

  private static Set<String> names(Connection connection, String sql, String table)
      throws SQLException {
    var names = new HashSet<String>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, table);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) names.add(found.getString(1));
      }
    }
    return names;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
