package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.adapter.history.store.sum.SumTable;
import io.skep.adapter.history.store.value.SharedColumn;
import io.skep.adapter.history.store.value.SharedTexts;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Creates the SQLite tables, and adds the columns of new fields.
public final class Schema {
  /// The schema version. Increase it only if existing files become unreadable: the history then
  /// gets a gap, and all ended items are lost. Add a column instead of changing the meaning of one.
  public static final int VERSION = 2;

  /// The state numbers of running process instances, as an SQL list. SQLite uses the partial index
  /// on these states only for statements that contain exactly this text.
  public static final String RUNNING =
      Arrays.stream(ProcessInstanceState.values())
          .filter(ProcessInstanceState::isRunning)
          .map(ProcessInstanceState::number)
          .sorted()
          .map(String::valueOf)
          .collect(Collectors.joining(", "));

  /// Every index slows down writes, so one exists only where searches would otherwise scan a whole
  /// table. Row IDs grow with time, and are an index by themselves.
  private static final List<String> INDEXES =
      List.of(
          "process_instance_start ON process_instance(startDate)",
          "process_instance_end ON process_instance(endDate)",
          InstanceCounts.INDEX,
          "process_instance_parent ON process_instance(parentProcessInstanceKey)"
              + " WHERE parentProcessInstanceKey IS NOT NULL",
          "process_instance_root ON process_instance(rootProcessInstanceKey)"
              + " WHERE rootProcessInstanceKey IS NOT NULL",
          "process_instance_business ON process_instance(businessId) WHERE businessId IS NOT NULL",
          "process_instance_running ON process_instance(startDate) WHERE state IN ("
              + RUNNING
              + ")",
          "element_instance_instance ON element_instance(processInstanceKey)",
          "element_instance_active ON element_instance(place) WHERE state = "
              + ElementInstanceState.ACTIVE.number(),
          "variable_instance ON variable(processInstanceKey)",
          "variable_value_variable ON variable_value(variableKey)",
          "variable_value_instance ON variable_value(processInstanceKey)",
          "cause_instance ON cause(processInstanceKey)",
          "note_instance ON note(processInstanceKey)",
          "incident_instance ON incident(processInstanceKey)",
          "incident_active ON incident(processInstanceKey, elementInstanceKey) WHERE state = "
              + IncidentState.ACTIVE.number(),
          "job_instance ON job(processInstanceKey)",
          "job_open ON job(type) WHERE endTime IS NULL",
          SumTable.JOBS.index(),
          SumTable.ELEMENTS.index(),
          "job_task ON job(endTime) WHERE " + Tasks.IS_TASK,
          "task_entry_instance ON task_entry(processInstanceKey)",
          "user_task_instance ON user_task(processInstanceKey)",
          "user_task_open ON user_task(creationDate) WHERE completionDate IS NULL",
          "message_subscription_instance ON message_subscription(processInstanceKey)",
          "correlated_instance ON correlated_message_subscription(processInstanceKey)",
          "timer_instance ON timer(processInstanceKey)",
          "message_end ON message(endNumber) WHERE endNumber IS NOT NULL",
          "decision_instance_instance ON decision_instance(processInstanceKey)",
          "decision_instance_alone ON decision_instance(processInstanceKey, evaluationDate)"
              + " WHERE processInstanceKey IS NULL",
          "decision_instance_key ON decision_instance(decisionEvaluationInstanceKey)",
          "process_definition_id ON process_definition(processDefinitionId)",
          "process_definition_draining ON process_definition(state) WHERE "
              + DrainingDefinitions.CONDITION,
          "batch_operation_end ON batch_operation(endDate)",
          "batch_item_batch ON batch_operation_item(batchOperationKey)",
          "decision_definition_id ON decision_definition(decisionDefinitionId)",
          "form_id ON form(formId)",
          "audit_log_time ON audit_log(timestamp, volume)",
          "audit_log_instance ON audit_log(processInstanceKey)",
          "audit_log_task ON audit_log(userTaskKey) WHERE userTaskKey IS NOT NULL",
          "place_definition ON place(processDefinitionId)");

  /// A row for each flow that an instance has taken.
  private static final String FLOWS =
      "SELECT i.id + f.key AS id, f.value AS place, i.id AS processInstanceKey"
          + " FROM process_instance i, json_each('[' || i.flows || ']') f";

  /// The statement behind each view.
  public static final Map<Entity, String> VIEWS =
      new EnumMap<>(
          Map.of(
              Entity.TASK,
              Tasks.select(),
              Entity.WAIT_STATE,
              WaitStates.select(),
              Entity.DEPLOYED_FILE,
              DeployedFiles.select(),
              Entity.SEQUENCE_FLOW,
              FLOWS));

  /// A hash of the columns and views. A segment with a different hash is read through views.
  public static final int FINGERPRINT =
      (SharedTexts.TABLE + VIEWS + Segment.TABLES.stream().map(Table::columns).toList().toString())
          .hashCode();

  private Schema() {}

  /// Whether an instance with one of these states has not ended.
  ///
  /// @param states their numbers, rising, with `, ` in between
  public static boolean areRunning(String states) {
    return !states.isEmpty() && RUNNING.contains(states);
  }

  /// Creates or upgrades the schema of an open database.
  public static void prepare(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      dropOtherVersions(statement);
      statement.execute(
          "CREATE TABLE IF NOT EXISTS progress(id INTEGER PRIMARY KEY, position INTEGER)");
      // Rows: 1 the position, 2 the time of its turn, 3 the number of syncs, 4 the position again
      // if timers and messages are complete there. Earlier versions do not advance row 4.
      statement.execute("INSERT OR IGNORE INTO progress VALUES(1, 0), (2, 0), (3, 0), (4, 0)");
      statement.execute(
          "CREATE TABLE IF NOT EXISTS place(id INTEGER PRIMARY KEY, processDefinitionKey INTEGER,"
              + " processDefinitionId TEXT, processDefinitionName TEXT,"
              + " processDefinitionVersion INTEGER, processDefinitionVersionTag TEXT,"
              + " tenantId TEXT, elementId TEXT, elementName TEXT, elementType INTEGER)");
      for (Entity entity : Entity.values())
        if (!Table.of(entity).isView()) prepare(Table.of(entity), statement);
      ValueIndex.createTable(statement);
      new SharedTexts(connection).createTable();
      Removals.createTable(statement);
      Coverage.createTable(statement);
      WithheldVersions.createTables(statement);
      DefinitionFiles.createTable(statement);
      BlockTable.createTables(statement);
      SegmentCatalog.createTables(statement);
      for (var view : VIEWS.entrySet()) prepareView(view.getKey(), view.getValue(), statement);
      InstanceCounts.dropIfStale(statement);
      ItemSums.prepare(statement);
      prepareIndexes(statement);
      InstanceCounts.createTable(statement);
      statement.execute("PRAGMA user_version = " + VERSION);
    }
  }

  private static void dropOtherVersions(Statement statement) throws SQLException {
    try (ResultSet found = statement.executeQuery("PRAGMA user_version")) {
      int version = found.next() ? found.getInt(1) : 0;
      // A new file has 0.
      if (version == 0 || version == VERSION) return;
    }
    var tables = new ArrayList<String>();
    try (ResultSet found =
        statement.executeQuery("SELECT name FROM sqlite_master WHERE type = 'table'")) {
      while (found.next()) tables.add(found.getString(1));
    }
    for (String table : tables) statement.execute("DROP TABLE \"%s\"".formatted(table));
  }

  /// Creates missing indexes, and drops those of other versions.
  private static void prepareIndexes(Statement statement) throws SQLException {
    var missing = new ArrayList<>(INDEXES.stream().map("CREATE INDEX "::concat).toList());
    for (String index : SharedColumn.indexes()) missing.add("CREATE INDEX " + index);
    for (String index : BlockTable.INDEXES) missing.add("CREATE INDEX " + index);
    var others = new ArrayList<String>();
    try (ResultSet found =
        statement.executeQuery(
            "SELECT name, sql FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL")) {
      while (found.next()) if (!missing.remove(found.getString(2))) others.add(found.getString(1));
    }
    for (String other : others) statement.execute("DROP INDEX " + other);
    for (String index : missing) statement.execute(index);
  }

  private static void prepareView(Entity entity, String select, Statement statement)
      throws SQLException {
    String name = Table.of(entity).name();
    statement.execute("DROP VIEW IF EXISTS " + name);
    statement.execute("CREATE VIEW %s AS %s".formatted(name, select));
  }

  /// The names of a table's columns in a database, none if it lacks the table.
  public static Set<String> columns(Connection connection, String schema, Table table)
      throws SQLException {
    var names = new HashSet<String>();
    Statements.query(
        connection,
        "SELECT name FROM pragma_table_info('" + table.name() + "', '" + schema + "')",
        row -> names.add(row.getString(1)));
    return names;
  }

  private static void prepare(Table table, Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS %s(id INTEGER PRIMARY KEY)".formatted(table.name()));
    Set<String> there = columns(statement.getConnection(), "main", table);
    for (Table.Column column : table.columns()) {
      if (there.contains(column.name())) continue;
      statement.execute(
          "ALTER TABLE %s ADD COLUMN %s %s"
              .formatted(table.name(), column.name(), column.isText() ? "TEXT" : "INTEGER"));
    }
  }
}
