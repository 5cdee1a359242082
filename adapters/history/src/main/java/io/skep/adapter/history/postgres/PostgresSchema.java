package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.value.TaskImplementation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates missing tables, and adds new columns and indexes. A database user without the right to
/// change tables works too, if the tables exist.
final class PostgresSchema {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresSchema.class);

  private static final String COLUMNS =
      "SELECT column_name FROM information_schema.columns"
          + " WHERE table_schema = current_schema() AND table_name = ?";

  private static final String INDEXES =
      "SELECT indexname FROM pg_indexes WHERE schemaname = current_schema() AND tablename = ?";

  private PostgresSchema() {}

  /// Rejects a database that is not UTF-8, or has no usable schema.
  static void check(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery(
                "SELECT current_database(), current_setting('server_encoding'),"
                    + " current_schema(), current_setting('search_path')")) {
      if (!found.next()) throw new SQLException("Expected the settings of the database");
      // Other encodings reject some characters, or measure and truncate texts by bytes.
      if (!found.getString(2).equals("UTF8"))
        throw new SQLException(
            "Expected the database '%s' to have the encoding UTF8, but it has %s: make one with CREATE DATABASE .. ENCODING 'UTF8' TEMPLATE template0, and bring existing tables there with pg_dump"
                .formatted(found.getString(1), found.getString(2)));
      if (found.getString(3) == null)
        throw new SQLException(
            "Expected the database '%s' to have the schema %s, but it has none that this user may use: make it with CREATE SCHEMA"
                .formatted(found.getString(1), found.getString(4)));
    }
  }

  /// Prepares the tables. Call it within a transaction that holds the schema lock. [PrimaryKeys]
  /// adds the primary keys of existing tables.
  ///
  /// @param mayPartition whether an empty schema gets partitioned tables
  static TableNames prepare(Connection connection, boolean mayPartition) throws SQLException {
    TableNames tables = TableNames.read(connection);
    List<TimeRange> ranges = ranges(connection, tables, mayPartition);
    for (Entity entity : PostgresTable.ENTITIES) {
      String table = tables.of(entity);
      String key =
          ranges == null ? PostgresTable.primaryKey(entity) : PostgresTable.partitionedKey(entity);
      boolean isNew = prepareTable(connection, table, PostgresTable.columns(entity), key, ranges);
      if (isNew && entity == Entity.TASK) copyUserTasks(connection);
      if (isNew && !table.equals(PostgresTable.usualName(entity)))
        LOG.info(
            "Creating the table {} in PostgreSQL, because the schema has other objects named after {}",
            table,
            PostgresTable.usualName(entity));
      // The indexes of a table with shared values keep their names.
      String known = tables.isShared(entity) ? PostgresTable.usualName(entity) : table;
      prepareIndexes(connection, table, PostgresTable.indexes(entity, known));
      if (tables.isShared(entity)
          && names(connection, COLUMNS, known).size() < PostgresTable.columns(entity).size())
        new SharingConversion(connection, entity).createView(table);
    }
    prepareTable(connection, Tombstones.TABLE, Tombstones.columns(), Tombstones.PRIMARY_KEY, null);
    return tables;
  }

  /// The ranges for a new table, copied from an existing table; `null` for a plain table.
  private static @Nullable List<TimeRange> ranges(
      Connection connection, TableNames tables, boolean mayPartition) throws SQLException {
    var catalog = new PartitionCatalog(connection, tables);
    for (String table : tables.all())
      if (!names(connection, COLUMNS, table).isEmpty()) return catalog.ranges(table);
    // A replication subscriber would lack the tables for the partitions.
    return mayPartition && !catalog.publishesNewTables() ? List.of() : null;
  }

  /// Fills the new `task` table with the user tasks that earlier versions have archived.
  private static void copyUserTasks(Connection connection) throws SQLException {
    var shared = new ArrayList<>(PostgresTable.columns(Entity.TASK).keySet());
    shared.retainAll(PostgresTable.columns(Entity.USER_TASK).keySet());
    shared.remove(TaskFields.BUSINESS_ID.name());
    Statements.execute(
        connection,
        ("INSERT INTO task(%1$s, implementation, businessId) SELECT %1$s, '%2$s',"
                + " (SELECT min(p.businessId) FROM process_instance p"
                + " WHERE p.processInstanceKey = u.processInstanceKey)"
                + " FROM user_task u ON CONFLICT DO NOTHING")
            .formatted(String.join(", ", shared), TaskImplementation.USER_TASK));
  }

  /// Creates a table or adds its missing columns, and returns whether the table is new.
  ///
  /// @param key the columns of a new table's primary key
  /// @param ranges the ranges of a new table; `null` if it is not partitioned
  private static boolean prepareTable(
      Connection connection,
      String table,
      Map<String, String> columns,
      String key,
      @Nullable List<TimeRange> ranges)
      throws SQLException {
    Set<String> there = names(connection, COLUMNS, table);
    if (there.isEmpty()) {
      createTable(connection, table, columns, key, ranges);
      return true;
    }
    // Every release has created this column. Without it, the table is a user's.
    if (columns.containsKey(PostgresTable.END)
        && !there.contains(PostgresTable.END.toLowerCase(Locale.ROOT)))
      throw new SQLException(
          "Expected the table '%s' to be Skep's, but it has other columns: rename it, or move it to another schema"
              .formatted(table));
    for (var column : columns.entrySet())
      if (!there.contains(column.getKey().toLowerCase(Locale.ROOT)))
        Statements.execute(
            connection,
            "ALTER TABLE %s ADD COLUMN %s %s".formatted(table, column.getKey(), column.getValue()));
    return false;
  }

  private static void createTable(
      Connection connection,
      String table,
      Map<String, String> columns,
      String key,
      @Nullable List<TimeRange> ranges)
      throws SQLException {
    var create = new StringJoiner(", ", "CREATE TABLE " + table + "(", ")");
    columns.forEach((name, type) -> create.add(name + " " + type));
    create.add("CONSTRAINT %s PRIMARY KEY (%s)".formatted(PostgresTable.keyIndex(table), key));
    var changes = new TableChanges(connection);
    changes.execute(create + (ranges == null ? "" : " PARTITION BY RANGE (instanceEnd)"));
    if (ranges == null) return;
    for (TimeRange range : ranges) changes.addPartition(table, range);
    changes.addOtherPartition(table);
  }

  private static void prepareIndexes(
      Connection connection, String table, Map<String, String> indexes) throws SQLException {
    Set<String> there = names(connection, INDEXES, table);
    for (var index : indexes.entrySet())
      if (there.stream().noneMatch(name -> TableNames.isChoiceFor(index.getKey(), name)))
        Statements.execute(
            connection,
            "CREATE INDEX %s ON %s(%s)"
                .formatted(TableNames.free(connection, index.getKey()), table, index.getValue()));
  }

  static Set<String> names(Connection connection, String sql, String table) throws SQLException {
    var names = new HashSet<String>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, table);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) names.add(found.getString(1));
      }
    }
    return names;
  }
}
