package io.skep.adapter.history.store.rows;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The SQLite tables in which releases up to 0.5 have the items of runs. A live file has all of
/// them until its rows are converted, and none afterwards.
public final class RowSchema {
  /// The table of the large texts that the cells of the [#SHARED] columns refer to.
  static final String SHARED_TEXTS = "shared_text";

  /// The columns whose cell may be a blob: a key of the [#SHARED_TEXTS], or a [Difference].
  static final Map<Entity, Field> SHARED =
      Map.of(
          Entity.VARIABLE,
          VariableFields.VALUE,
          Entity.VARIABLE_VALUE,
          VariableValueFields.VALUE,
          Entity.CAUSE,
          CauseFields.VARIABLES);

  /// The first byte of a key. A difference starts with a digit, which sorts lower.
  static final char KEY_MARK = '~';

  /// What those releases derive from the rows. They count and sum again if the tables are missing.
  private static final List<String> DERIVED =
      List.of("value_index", "instance_count", "job_sum", "element_instance_sum");

  private RowSchema() {}

  /// Whether a column may have a blob in place of a text of [LongText#LEAST_CHARS] or more.
  public static boolean isShared(Entity entity, Field field) {
    return field.equals(SHARED.get(entity));
  }

  /// The SQL condition that a cell is a key. The partial indexes have exactly this text.
  static String isKey(String cell) {
    return "typeof(" + cell + ") = 'blob' AND " + cell + " >= x'7e'";
  }

  /// Whether a table is one of these.
  public static boolean hasTable(String name) {
    return name.equals(SHARED_TEXTS)
        || DERIVED.contains(name)
        || Table.OF_RUNS.stream().anyMatch(table -> table.name().equals(name));
  }

  static boolean exists(Connection connection) throws SQLException {
    return Statements.number(
            connection, "SELECT 1 FROM sqlite_master WHERE name = 'process_instance'")
        == 1;
  }

  /// Prepares the tables of an earlier release for their conversion, if the file has them.
  public static void upgrade(Connection connection) throws SQLException {
    if (!exists(connection)) return;
    for (Entity view : List.of(Entity.TASK, Entity.WAIT_STATE, Entity.SEQUENCE_FLOW))
      Statements.execute(connection, "DROP VIEW IF EXISTS " + Table.of(view).name());
    for (String table : DERIVED) Statements.execute(connection, "DROP TABLE IF EXISTS " + table);
    create(connection);
  }

  /// Creates what is missing of the tables, and of the indexes that [RowTables] needs.
  static void create(Connection connection) throws SQLException {
    var indexes = new ArrayList<String>();
    indexes.add("process_instance_end ON process_instance(endDate)");
    indexes.add(
        "process_instance_root ON process_instance(rootProcessInstanceKey) WHERE rootProcessInstanceKey IS NOT NULL");
    for (Table table : Table.OF_RUNS) {
      Schema.prepare(table, connection);
      String name =
          table.entity() == Entity.CORRELATED_MESSAGE_SUBSCRIPTION ? "correlated" : table.name();
      if (table.instanceColumn() >= 0)
        indexes.add(name + "_instance ON " + table + "(processInstanceKey)");
      Field shared = SHARED.get(table.entity());
      if (shared != null)
        indexes.add(
            name + "_shared ON " + table + "(" + shared + ") WHERE " + isKey(shared.name()));
    }
    Statements.execute(
        connection,
        "CREATE TABLE IF NOT EXISTS " + SHARED_TEXTS + "(key BLOB PRIMARY KEY, content TEXT)");
    for (String index : indexes)
      Statements.execute(connection, "CREATE INDEX IF NOT EXISTS " + index);
  }

  /// Drops the tables, if the file has them.
  public static void drop(Connection connection) throws SQLException {
    for (Table table : Table.OF_RUNS)
      Statements.execute(connection, "DROP TABLE IF EXISTS " + table.name());
    Statements.execute(connection, "DROP TABLE IF EXISTS " + SHARED_TEXTS);
  }
}
