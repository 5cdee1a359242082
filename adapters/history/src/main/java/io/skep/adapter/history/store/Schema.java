package io.skep.adapter.history.store;

import io.skep.adapter.history.retention.DrainingDefinitions;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.rows.RowSchema;
import io.skep.adapter.history.store.run.RunCatalog;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Creates the tables of the live file, and adds the columns of new fields.
public final class Schema {
  /// The schema version. A release discards a file whose version it does not know, so add a column
  /// instead of changing the meaning of one.
  public static final int VERSION = 3;

  /// The version of releases up to 0.5, which have all items as rows. See [RowSchema].
  public static final int ROWS_VERSION = 2;

  private static final List<String> INDEXES =
      List.of(
          "process_definition_id ON process_definition(processDefinitionId)",
          "process_definition_draining ON process_definition(state) WHERE "
              + DrainingDefinitions.CONDITION,
          "decision_definition_id ON decision_definition(decisionDefinitionId)",
          "form_id ON form(formId)",
          "place_definition ON place(processDefinitionId)");

  private Schema() {}

  /// Whether this release reads files of a version.
  public static boolean isKnown(int version) {
    return version == VERSION || version == ROWS_VERSION;
  }

  /// Creates or upgrades the schema of an open database, within a transaction.
  public static void prepare(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      dropOtherVersions(statement);
      statement.execute(
          "CREATE TABLE IF NOT EXISTS progress(id INTEGER PRIMARY KEY, position INTEGER)");
      statement.execute("INSERT OR IGNORE INTO progress VALUES(1, 0), (2, 0), (3, 0), (4, 0)");
      statement.execute(
          "CREATE TABLE IF NOT EXISTS place(id INTEGER PRIMARY KEY, processDefinitionKey INTEGER,"
              + " processDefinitionId TEXT, processDefinitionName TEXT,"
              + " processDefinitionVersion INTEGER, processDefinitionVersionTag TEXT,"
              + " tenantId TEXT, elementId TEXT, elementName TEXT, elementType INTEGER)");
      for (Entity entity : Entity.values())
        if (entity.isEverywhere() && !Table.of(entity).isView())
          prepare(Table.of(entity), connection);
      RowSchema.upgrade(connection);
      Removals.createTable(statement);
      ArchiveLedger.createTables(statement);
      Coverage.createTable(statement);
      Losses.createTable(statement);
      WithheldVersions.createTables(statement);
      DefinitionFiles.createTable(statement);
      BlockTable.createTables(statement);
      SegmentCatalog.createTables(statement);
      RunCatalog.createTables(statement);
      String files = Table.of(Entity.DEPLOYED_FILE).name();
      statement.execute("DROP VIEW IF EXISTS " + files);
      statement.execute("CREATE VIEW " + files + " AS " + DeployedFiles.select());
      for (List<String> indexes : List.of(INDEXES, BlockTable.INDEXES))
        for (String index : indexes) statement.execute("CREATE INDEX IF NOT EXISTS " + index);
      statement.execute("PRAGMA user_version = " + VERSION);
    }
    new TableChecksums(connection).track();
  }

  private static void dropOtherVersions(Statement statement) throws SQLException {
    try (ResultSet found = statement.executeQuery("PRAGMA user_version")) {
      int version = found.next() ? found.getInt(1) : 0;
      // A new file has 0.
      if (version == 0 || isKnown(version)) return;
    }
    var tables = new ArrayList<String>();
    try (ResultSet found =
        statement.executeQuery("SELECT name FROM sqlite_master WHERE type = 'table'")) {
      while (found.next()) tables.add(found.getString(1));
    }
    for (String table : tables) statement.execute("DROP TABLE \"%s\"".formatted(table));
  }

  /// The names of a table's columns in a database, none if it lacks the table.
  public static Set<String> columns(Connection connection, Table table) throws SQLException {
    var names = new HashSet<String>();
    Statements.query(
        connection,
        "SELECT name FROM pragma_table_info('" + table.name() + "')",
        row -> names.add(row.getString(1)));
    return names;
  }

  /// Creates a table, or adds the columns that it lacks.
  public static void prepare(Table table, Connection connection) throws SQLException {
    Statements.execute(
        connection,
        "CREATE TABLE IF NOT EXISTS %s(id INTEGER PRIMARY KEY)".formatted(table.name()));
    Set<String> there = columns(connection, table);
    for (Table.Column column : table.columns()) {
      if (there.contains(column.name())) continue;
      Statements.execute(
          connection,
          "ALTER TABLE %s ADD COLUMN %s %s"
              .formatted(table.name(), column.name(), column.isText() ? "TEXT" : "INTEGER"));
    }
  }
}
